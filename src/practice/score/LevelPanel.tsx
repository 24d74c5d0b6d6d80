import { withBase } from '#lib/base-path.ts';
import { code } from '#lib/words.ts';
import { updateProgress } from '#progress/progress-store.ts';
import { markLevelSolved } from '#progress/score-levels.ts';
import { Button, IconButton } from '#ui/controls/index.ts';
import { Player } from '#ui/figure/Player.tsx';
import { Prose } from '#ui/Prose.tsx';
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { LevelNotes } from './LevelNotes.tsx';
import { findEnding } from './levels/ending.ts';
import { isSolution, judgeText, LEVELS, type Level } from './levels/levels.ts';
import type { Outcome } from './levels/outcome.ts';
import { Onward } from './Onward.tsx';
import { ScoreCard, versionTitle, type Status } from './ScoreCard.tsx';
import { readSavedText, useFormulaText } from './use-formula-text.ts';
import { useJudgement } from './use-judgement.ts';
import { usePictures } from './use-pictures.ts';

interface LevelPanelProps {
  readonly level: Level;
  readonly linked: string | undefined;
  /** The ids of the solved levels. */
  readonly solved: ReadonlySet<string>;
}

/** Returns the reader's solution to the level that this one continues, or else the starter. */
function chooseOpening({ continues, starter }: Level): string {
  const earlier = LEVELS.find(({ id }) => id === continues);
  const text = earlier && readSavedText(earlier.id);
  return text && isSolution(judgeText(earlier, text)) ? text : starter;
}

/** Opens a solved level on the starter's failure, which the reader would otherwise never see. */
function withStarterFailure(level: Level, outcome: Outcome): Outcome {
  const [failure] = (judgeText(level, level.starter) as Outcome).pictures;
  return { ...outcome, pictures: outcome.pictures.with(0, failure!) };
}

export function LevelPanel({ level, linked, solved }: LevelPanelProps): ReactNode {
  const [opening] = useState(() => chooseOpening(level));
  const formula = useFormulaText(level.id, opening, linked);
  const [typed, setTyped] = useState<string>();
  const { judged, result, outcome } = useJudgement(level, formula.text, typed === formula.text);
  const isCurrent = judged === formula.text;
  const isSolved = isSolution(result);
  const isOpening = judged === opening && (formula.source === 'opening' || !isCurrent);
  const isAhead = isOpening && isSolved;
  const shown = useMemo(() => (isAhead ? withStarterFailure(level, outcome) : outcome), [isAhead, level, outcome]);
  const { playback, pops, pop, rewind } = usePictures(shown);
  const isEarned = isSolved && isCurrent && formula.source !== 'link';
  useEffect(() => {
    if (isEarned) updateProgress((progress) => markLevelSolved(progress, level.id));
  }, [isEarned, level]);
  const ending = isSolved && (isEarned || solved.has(level.id)) ? findEnding(level, solved) : undefined;
  const popButton = useRef<HTMLButtonElement>(null);

  function describe(): Status {
    if ('problem' in result) return { result: 'invalid', text: result.problem, isQuiet: result.isUnfinished };
    if (result.fault)
      return {
        result: 'failed',
        ...(isOpening ? { text: level.invitation } : { heading: 'Not yet.', text: result.fault }),
      };
    const credit = `Your formula already had room. This picture shows what ${code(level.starter)} would have done.`;
    const text = isAhead && pops === 0 ? credit : level.invention;
    return { result: 'solved', heading: 'Solved.', text, ending: ending?.text };
  }

  function putBack(): void {
    // The pressed button is about to disappear, and the focus would otherwise go to the link that leaves the level.
    popButton.current!.focus({ preventScroll: true });
    rewind();
  }

  const isPlayingExcerpt = pops === 0 && playback.index < playback.end;
  return (
    <>
      <div className="score-story">
        <h2>{level.title}</h2> {level.readFirst && <small>Harder</small>}{' '}
        <p>
          <Prose text={level.story} />
          {level.readFirst && (
            <>
              {' '}
              First read <a href={withBase(level.readFirst[1])}>{level.readFirst[0]}</a>.
            </>
          )}
        </p>
      </div>
      <ScoreCard
        goal={level.goal}
        playback={playback}
        step={pops}
        text={formula.text}
        onChange={({ text, needsVersion }) => {
          setTyped(text);
          if (needsVersion) formula.replace(text, versionTitle(text));
          else formula.edit(text);
        }}
        onUndo={formula.undo}
        variables={Object.keys(level.variables)}
        keys={level.keys}
        status={describe()}
        isPending={!isCurrent}
      >
        <Button ref={popButton} main={!isSolved} disabled={!isSolved || !pop || isPlayingExcerpt} onClick={pop}>
          Pop
        </Button>
        {pops > 0 && <IconButton icon="reset" label="Put the jobs back" onClick={putBack} />}
        {shown.excerpt && pops === 0 && <Player playback={playback} />}
        <Onward level={level} isSolved={isSolved} isJustSolved={isEarned && typed === formula.text} ending={ending} />
      </ScoreCard>
      <LevelNotes level={level} formula={formula} isSolved={isSolved} />
    </>
  );
}

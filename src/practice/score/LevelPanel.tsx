import { withBase } from '#lib/base-path.ts';
import { code } from '#lib/words.ts';
import { updateProgress } from '#progress/progress-store.ts';
import { markLevelSolved } from '#progress/score-levels.ts';
import { Button, IconButton } from '#ui/controls/index.ts';
import { Player } from '#ui/figure/Player.tsx';
import { Prose } from '#ui/Prose.tsx';
import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { LevelNotes } from './LevelNotes.tsx';
import { isSolution, judgeText, LEVELS, type Level } from './levels/levels.ts';
import type { Outcome } from './levels/outcome.ts';
import { OWN_TAB } from './link.ts';
import { ScoreCard, type Status } from './ScoreCard.tsx';
import { readSavedText, useFormulaText } from './use-formula-text.ts';
import { useJudgement } from './use-judgement.ts';
import { usePictures } from './use-pictures.ts';

interface LevelPanelProps {
  readonly level: Level;
  readonly linked: string | undefined;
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

export function LevelPanel({ level, linked }: LevelPanelProps): ReactNode {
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

  function describe(): Status {
    if ('problem' in result) return { result: 'invalid', text: result.problem, isQuiet: result.isUnfinished };
    if (result.fault)
      return {
        result: 'failed',
        ...(isOpening ? { text: level.invitation } : { heading: 'Not yet.', text: result.fault }),
      };
    const credit = `Your formula already had room. This picture shows what ${code(level.starter)} would have done.`;
    return { result: 'solved', heading: 'Solved.', text: isAhead && pops === 0 ? credit : level.invention };
  }

  const next = LEVELS[LEVELS.indexOf(level) + 1];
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
        onChange={(text) => {
          setTyped(text);
          formula.edit(text);
        }}
        variables={Object.keys(level.variables)}
        keys={level.keys}
        status={describe()}
        isPending={!isCurrent}
      >
        <Button main disabled={!isSolved || !pop || isPlayingExcerpt} onClick={pop}>
          Pop
        </Button>
        {pops > 0 && <IconButton icon="reset" label="Put the jobs back" onClick={rewind} />}
        {shown.excerpt && pops === 0 && <Player playback={playback} />}
        <a className="control score-next" href={`#${next?.id ?? OWN_TAB}`} data-ready={isSolved || undefined}>
          {next ? 'Next level' : 'Your own'}
        </a>
      </ScoreCard>
      <LevelNotes level={level} formula={formula} isSolved={isSolved} />
    </>
  );
}

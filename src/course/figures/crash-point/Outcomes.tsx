import { Button } from '#ui/controls/index.ts';
import { Item, Label, Line } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, type ReactNode } from 'react';
import type { Layout } from './layout.ts';
import { caseName, CRASH_POINTS, crashPoint, type CrashActions, type CrashState } from './scenario.ts';

type Props = DrawingProps<CrashState, CrashActions> & { readonly layout: Layout };

const HEADINGS = ['before claim', 'before charge', 'after charge', 'after finish'];
const VERDICTS = {
  once: { long: 'paid once', short: 'paid 1×' },
  twice: { long: 'paid twice', short: 'paid 2×' },
  lost: { long: 'job lost', short: 'lost' },
  stuck: { long: 'job stuck', short: 'stuck' },
};

/** Every claim method against every crash point. Pressing a cell runs that case and fills it in. */
export function Outcomes({
  frame: { state },
  act,
  width,
  isNarrow,
  layout: { outcomeCell, crashX },
}: Props): ReactNode {
  const [{ words, labels }] = crashPoint.actions.method.params;
  const headingY = outcomeCell(0, 0).y - (isNarrow ? 38 : 23);
  return (
    <>
      <Line from={{ x: 0, y: headingY - 5 }} to={{ x: width, y: headingY - 5 }} weight={1} instant />
      <Label x={0} y={headingY}>
        {isNarrow ? 'A crashes…' : 'Worker A crashes…'}
      </Label>
      {HEADINGS.map((heading, crash) => (
        <Label
          key={heading}
          x={crashX(crash)}
          y={headingY}
          width={isNarrow ? 50 : undefined}
          anchor="middle"
          tone={crash === state.crash ? 'ink' : 'muted'}
          strong={crash === state.crash}
        >
          {heading}
        </Label>
      ))}
      {words.map((method, row) => (
        <Fragment key={method}>
          <Label
            x={0}
            y={outcomeCell(row, 0).y + (isNarrow ? 4 : 7)}
            tone={method === state.method ? 'ink' : 'muted'}
            strong={method === state.method}
          >
            {isNarrow ? <div>Claim by</div> : 'Claim: '}
            {labels[method]}
          </Label>
          {CRASH_POINTS.map((point, crash) => {
            const verdict = state.verdicts[caseName({ ...state, method, crash })];
            return (
              <Item
                key={point}
                className="crash-case"
                tone={verdict && (verdict === 'once' ? 'success' : 'lost')}
                instant
                {...outcomeCell(row, crash)}
              >
                <Button
                  aria-label={`${labels[method]}, crash ${point}${verdict ? `: ${VERDICTS[verdict].long}` : ''}`}
                  aria-current={(method === state.method && crash === state.crash) || undefined}
                  onClick={() => act('try', method, crash)}
                >
                  {verdict ? VERDICTS[verdict][isNarrow ? 'short' : 'long'] : '?'}
                </Button>
              </Item>
            );
          })}
        </Fragment>
      ))}
    </>
  );
}

import { Tray } from '#ui/drawing/cast/index.ts';
import {
  Dot,
  Handle,
  Item,
  Label,
  Timed,
  TimedPath,
  TimedText,
  useStage,
  type Rect,
  type Tone,
} from '#ui/drawing/index.ts';
import { count } from '#lib/words.ts';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { useMemo, type ReactNode } from 'react';
import './alert-chart.css';
import { evaluateAlert, sample, type Metric, type MonitorState } from './metrics.ts';
import { RANGES } from './scenario.ts';
import { TIMES } from './simulation.ts';

const PLOT_TOP = 22;

const METRICS = {
  count: {
    title: 'Alert on job count',
    unit: '',
    format: (jobs: number) => (jobs === 0 ? '0 jobs' : count(jobs, 'job')),
  },
  age: { title: 'Alert on oldest job’s age', unit: ' s', format: (seconds: number) => `${seconds} s` },
} as const;

/** Outlines on a 16 px grid. */
const BELL = 'M2.5 12h11L12 9.5V6.5a4 4 0 0 0-8 0v3zM6.5 14.5h3';
const SLASH = 'M2 1.5l12 13';

interface AlertChartProps {
  readonly metric: Metric;
  readonly state: MonitorState;
  readonly x: ScaleLinear<number, number>;
  readonly top: number;
  readonly height: number;
  readonly margin: number;
  /** Whether the prompt tells the reader to drag this threshold. */
  readonly isPrompted: boolean;
  readonly onChange: (threshold: number) => void;
}

/** One metric as far as the playhead, with its draggable threshold and the alert's outcome for each incident. */
export function AlertChart({
  metric,
  state,
  x,
  top,
  height,
  margin,
  isPrompted,
  onChange,
}: AlertChartProps): ReactNode {
  const { title, unit, format } = METRICS[metric];
  const { isKilled, now, [metric]: threshold } = state.settings;
  const values = useMemo(() => sample(state.run, metric), [state.run, metric]);
  const { falseAlarmAt, caughtAfter } = evaluateAlert(state, metric);
  const { isNarrow } = useStage();
  const verdictHeight = isNarrow ? 26 : 36;
  const y = scaleLinear([0, RANGES[metric].max], [top + height, top + PLOT_TOP + verdictHeight - 4]);
  const [left, right] = [x(0), x(TIMES.end)];
  const death = isKilled ? TIMES.kill : TIMES.end;
  const band = (from: number, to: number) => ({
    x: x(from),
    y: top + PLOT_TOP,
    width: x(Math.max(to, from)) - x(from),
    height: height - PLOT_TOP,
  });
  const points = (floor: number, start: number, end: number): string =>
    values
      .slice(start, end + 1)
      .map((value, index) => `${x(start + index).toFixed(1)},${y(Math.max(value, floor)).toFixed(1)}`)
      .join(' ');
  const areaAbove =
    (floor: number, start: number, limit: number) =>
    (time: number): string => {
      const end = Math.min(Math.floor(time), limit);
      if (end <= start) return '';
      return `M${x(start)},${y(floor)}L${points(floor, start, end)}L${x(end)},${y(floor)}`;
    };
  const burstVerdict = { ...band(0, TIMES.kill), height: verdictHeight };
  const outageVerdict = { ...band(TIMES.kill, TIMES.end), height: verdictHeight };
  const [caught, missed] = isNarrow ? ['Caught', 'Missed'] : [`Caught after ${caughtAfter} s`, 'Outage missed'];
  const isHandleHigh = threshold > RANGES[metric].max * 0.7;
  return (
    <>
      <Label x={margin} y={top} tone="ink" strong>
        {title}
      </Label>
      <Label x={right} y={top} anchor="end" tone="ink">
        now{' '}
        <b>
          <TimedText text={(time) => format(values[Math.floor(time)] ?? 0)} />
        </b>
      </Label>
      <Tray {...band(0, TIMES.end)} />
      {isKilled && <Timed className="band" tone="lost" at={(time) => band(TIMES.kill, time)} />}
      <TimedPath d={areaAbove(threshold, 0, death)} tone="lost" fill="solid" weight={0} />
      <TimedPath d={areaAbove(threshold, death, TIMES.end)} tone="success" fill="solid" weight={0} />
      <TimedPath d={(time) => `M${points(0, 0, Math.floor(time))}`} tone="ink" weight={2} />
      <Timed at={(time) => ({ x: x(Math.floor(time)), y: y(values[Math.floor(time)] ?? 0) })}>
        <Dot x={0} y={0} radius={4} instant />
      </Timed>
      {falseAlarmAt !== undefined && <Verdict {...burstVerdict} tone="lost" isRinging text="False alarm" />}
      {falseAlarmAt === undefined && now >= TIMES.calm && <Verdict {...burstVerdict} tone="success" text="No alarm" />}
      {caughtAfter !== undefined && <Verdict {...outageVerdict} tone="success" isRinging text={caught} />}
      {caughtAfter === undefined && now > death && (
        <Verdict
          {...outageVerdict}
          {...(now === TIMES.end ? { tone: 'lost', text: missed } : { tone: 'muted', text: 'Silent' })}
        />
      )}
      <Label x={(left + margin) / 2} y={y(threshold) + (isHandleHigh ? 20 : -38)} anchor="middle" isSilent>
        threshold
      </Label>
      <Handle
        label={`Threshold of the ${metric} alert`}
        text={format(threshold)}
        value={threshold}
        {...RANGES[metric]}
        onChange={onChange}
        firstDrag={isPrompted ? 'any' : undefined}
        scale={y}
        x={margin}
        width={left - margin - 4}
        lineTo={right}
      >
        {threshold + unit}
      </Handle>
    </>
  );
}

interface VerdictProps extends Rect {
  /** Whether the alert was right. */
  readonly tone: Tone;
  /** Whether it paged somebody. */
  readonly isRinging?: boolean;
  readonly text: string;
}

function Verdict({ isRinging, text, ...item }: VerdictProps): ReactNode {
  return (
    <Item {...item} className={isRinging ? 'alert-verdict is-ringing' : 'alert-verdict'}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={isRinging ? BELL : BELL + SLASH} />
      </svg>
      <b>{text}</b>
    </Item>
  );
}

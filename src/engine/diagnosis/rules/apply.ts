import { isAlarm, isAtLeastAsSevere } from '../diagnosis.ts';
import type { Source } from '../facts/subject.ts';
import type { Finding } from './finding.ts';
import { RULES } from './index.ts';
import type { Rule } from './rule.ts';

/** A finding, and where it came from. */
export interface Match extends Finding {
  readonly id: string;
  readonly rule: Rule;
  readonly source: Source;
  /** A hidden match is left out of the diagnoses, but still marks its jobs in listings. */
  readonly isHidden: boolean;
}

/** Applies every rule to one subject’s facts. */
export function applyRules(sources: readonly Source[]): Match[] {
  const matches: Match[] = [];
  for (const source of sources) {
    for (const rule of RULES) {
      const findings = [rule.check(source) ?? []].flat();
      for (const finding of findings) {
        const match = { ...finding, id: finding.id ?? rule.id, rule, source, isHidden: false };
        // A snapshot is complete, so what was pasted with it only adds faults.
        const isRedundant = source !== sources[0] && !isAlarm(match);
        const isHidden = isRedundant || matches.some((cause) => isCauseOf(cause, match));
        const cause = isHidden ? undefined : matches.find((earlier) => supersedes(earlier, match));
        if (cause?.severity === 'note') matches[matches.indexOf(cause)] = { ...cause, severity: 'warning' };
        matches.push({ ...match, isHidden: isHidden || !!cause });
      }
      if (rule.isFinal && findings.length > 0) break;
    }
  }
  return matches;
}

function supersedes(cause: Match, effect: Match): boolean {
  return !cause.isHidden && effect.severity === 'warning' && !!cause.supersedes?.includes(effect.id);
}

function isCauseOf(cause: Match, effect: Match): boolean {
  const { isHidden, rule, explains = rule.explains ?? [] } = cause;
  return !isHidden && explains.includes(effect.id) && isAtLeastAsSevere(cause, effect);
}

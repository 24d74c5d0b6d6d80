/** Completion, bracket matching and inline errors. The editor loads this once someone starts to use it. */
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { bracketMatching } from '@codemirror/language';
import { linter, lintKeymap, type Diagnostic } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap, tooltips } from '@codemirror/view';
import { findOptionProblems } from '../analysis/options.ts';
import { suggestAt } from '../analysis/suggestions.ts';
import { findSyntaxError } from '../analysis/syntax.ts';

/** The gap between a tooltip and the edge of the window, in px. */
const MARGIN = 8;

/** Sets the parts in backticks as code. */
function renderText(text: string): HTMLElement {
  const element = document.createElement('span');
  for (const [index, part] of text.split('`').entries())
    element.append(index % 2 === 0 ? part : Object.assign(document.createElement('code'), { textContent: part }));
  return element;
}

function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const found = suggestAt(state.doc.toString(), pos, explicit);
  if (!found) return null;
  const options = found.options.map(({ info, ...option }) => ({
    ...option,
    ...(info && { info: () => renderText(info) }),
  }));
  return { from: found.from, options, validFor: /^[\w$]*$/ };
}

async function diagnose({ state }: EditorView): Promise<Diagnostic[]> {
  const source = state.doc.toString();
  // Offline, the compiler may not load. Running the program reports the error anyway.
  const error = await findSyntaxError(source).catch(() => undefined);
  if (error) return [{ from: error.from, to: error.to, severity: 'error', message: error.text }];
  return findOptionProblems(source).map(({ from, to, text }) => ({
    from,
    to,
    severity: 'warning',
    message: text,
    renderMessage: () => renderText(text),
  }));
}

const underline = (style: string): Record<string, string> => ({
  backgroundImage: 'none',
  paddingBottom: '0',
  textDecoration: `underline ${style}`,
  textDecorationSkipInk: 'none',
  textUnderlineOffset: '3px',
});
const SELECTED = { background: 'var(--due-fill)', color: 'var(--ink)', boxShadow: 'inset 3px 0 var(--due)' };
const TEXT = { font: 'var(--text-1) / var(--leading-ui) var(--font-sans)', overflowWrap: 'anywhere' };

const theme = EditorView.theme({
  '&.cm-focused .cm-matchingBracket': { background: 'none', outline: '1px solid var(--line)' },
  '&.cm-focused .cm-nonmatchingBracket': { background: 'none', color: 'var(--lost)' },
  '.cm-lintRange-error': underline('wavy var(--lost)'),
  '.cm-lintRange-warning': underline('dotted 2px var(--warning)'),
  '.cm-lintRange-active': { background: 'var(--surface)' },
  code: { fontFamily: 'var(--font-mono)' },
  '.cm-tooltip': {
    boxSizing: 'border-box',
    maxWidth: `min(26rem, 100vw - ${4 * MARGIN}px)`,
    border: 'var(--hairline) solid var(--line)',
    borderRadius: 'var(--radius)',
    background: 'var(--card)',
    boxShadow: 'var(--shadow)',
    color: 'var(--ink)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': {
    minWidth: '12rem',
    maxWidth: '100%',
    maxHeight: 'none',
    borderRadius: 'inherit',
    fontFamily: 'var(--font-mono)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '0 var(--space-2)', lineHeight: 'var(--target)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': SELECTED,
  '.cm-completionMatchedText': { textDecoration: 'none', fontWeight: '700' },
  '.cm-completionDetail': { marginLeft: '1ch', color: 'var(--ink-2)', fontStyle: 'normal' },
  '.cm-tooltip.cm-completionInfo': { ...TEXT, padding: 'var(--space-2)' },
  // With no room beside the list, the description goes under it instead of covering the next option.
  '.cm-tooltip.cm-completionInfo[class*=-narrow]': {
    position: 'static',
    width: '0',
    minWidth: '100%',
    borderWidth: 'var(--hairline) 0 0',
    borderRadius: '0',
    background: 'none',
    boxShadow: 'none',
  },
  '.cm-diagnostic': { ...TEXT, padding: 'var(--space-2)' },
  '.cm-diagnostic-error': { borderLeft: '3px solid var(--lost)' },
  '.cm-diagnostic-warning': { borderLeft: '3px solid var(--warning)' },
  '.cm-panels': { zIndex: '1', background: 'var(--surface)', color: 'var(--ink)' },
  '.cm-panels.cm-panels-bottom': { borderTop: 'var(--hairline) solid var(--line)' },
  '.cm-panel.cm-panel-lint ul': { marginRight: 'var(--target)' },
  '.cm-panel.cm-panel-lint ul [aria-selected], .cm-panel.cm-panel-lint ul:focus [aria-selected]': SELECTED,
  '.cm-panel.cm-panel-lint [name=close]': {
    width: 'var(--target)',
    height: 'var(--target)',
    right: '0',
    color: 'inherit',
  },
});

export const help: Extension = [
  // Nothing is selected until an arrow key is pressed, so Enter still starts a new line. The list is too short to scroll.
  autocompletion({ override: [complete], selectOnOpen: false, icons: false, maxRenderedOptions: 6 }),
  bracketMatching(),
  linter(diagnose),
  keymap.of(lintKeymap),
  tooltips({
    tooltipSpace: () => {
      const { clientWidth, clientHeight } = document.documentElement;
      return { top: MARGIN, left: MARGIN, right: clientWidth - MARGIN, bottom: clientHeight - MARGIN };
    },
  }),
  theme,
];

import {
  delimitedIndent,
  HighlightStyle,
  indentNodeProp,
  indentOnInput,
  LRLanguage,
  syntaxHighlighting,
} from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { parser } from '@lezer/javascript';

/** Uses the parser directly, because @codemirror/lang-javascript also brings in autocompletion. */
export const language: Extension = [
  LRLanguage.define({
    parser: parser.configure({
      dialect: 'ts',
      props: [
        indentNodeProp.add({ Block: delimitedIndent({ closing: '}' }), 'TemplateString BlockComment': () => null }),
      ],
    }),
    languageData: { commentTokens: { line: '//' }, indentOnInput: /^\s*[}\])]$/ },
  }),
  indentOnInput(),
];

export const theme: Extension = [
  syntaxHighlighting(
    HighlightStyle.define([
      { tag: tags.comment, color: 'var(--ink-2)' },
      { tag: tags.keyword, color: 'var(--code-word)' },
      { tag: [tags.literal, tags.null], color: 'var(--code-literal)' },
    ]),
  ),
  EditorView.theme({
    '&': { height: '100%', color: 'var(--ink)' },
    '&.cm-focused': { outline: '2px solid var(--active)', outlineOffset: '-2px' },
    '.cm-scroller': { fontFamily: 'inherit', lineHeight: 'inherit', overflow: 'auto', scrollbarWidth: 'thin' },
    '.cm-content': { padding: 'var(--space-3) 0', caretColor: 'var(--ink)' },
    '.cm-line': { padding: '0 1ch' },
    '.cm-gutters': { border: 'none', background: 'none', color: 'var(--ink-2)' },
    '.cm-lineNumbers .cm-gutterElement': { minWidth: '5ch', padding: '0 1ch' },
    '.cm-current': { '--note': 'var(--ink)', background: 'var(--due-fill)', boxShadow: 'inset 3px 0 var(--due)' },
    '[data-note]': { display: 'flow-root' },
    '[data-note]::after': {
      content: 'attr(data-note)',
      float: 'right',
      paddingLeft: '2ch',
      color: 'var(--note)',
      fontFamily: 'var(--font-sans)',
      fontWeight: '600',
    },
    '.cm-error': {
      '--note': 'var(--lost)',
      background: 'color-mix(in oklab, var(--lost) 10%, var(--card))',
      boxShadow: 'inset 3px 0 var(--lost)',
    },
  }),
];

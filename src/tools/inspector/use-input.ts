import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { isLinkText } from '#lib/link-envelope.ts';
import { useReplacedTexts } from '#ui/use-replaced-texts.ts';
import { checkSize, fromFragment, readTextFile, type InspectionInput } from '#engine/diagnosis/index.ts';
import { useSavedInput } from './use-saved-input.ts';

const BROKEN_LINK = 'This link could not be read because part of it is missing. Ask the sender to share it again.';

export interface PageInput extends InspectionInput {
  readonly source: 'typed' | 'pasted' | 'sample' | 'link' | 'restored';
}

export interface InputState {
  readonly input: PageInput;
  /** Why the latest text, file or link was refused. The input is unchanged. */
  readonly refusal: string | undefined;
  readonly setText: (text: string, source: PageInput['source']) => void;
  /** Like `setText`, but keeps the reader’s own text for `restore`. */
  readonly replaceText: (text: string, source: PageInput['source']) => void;
  /** Brings back a text that was replaced. Undefined if there is none. */
  readonly restore: (() => void) | undefined;
  readonly openFile: (file: File) => Promise<void>;
}

/** The text to inspect, which comes from the reader, a file, a link or an earlier visit in this tab. */
export function useInput(): InputState {
  const [input, setInput] = useState<PageInput>({ text: '', pastedAt: 0, source: 'typed' });
  const [refusal, setRefusal] = useState<string>();
  const beforeLink = useRef(input);
  // Stops a slow file or link from replacing newer input.
  const latestRequest = useRef(0);
  const isOwn = input.source !== 'sample' && input.source !== 'link';
  const replaced = useReplacedTexts(isOwn ? input : undefined, ({ text, pastedAt }) =>
    setText(text, 'restored', pastedAt),
  );

  function setText(text: string, source: PageInput['source'], pastedAt = Date.now()): void {
    latestRequest.current += 1;
    const tooLarge = checkSize(text);
    setRefusal(tooLarge);
    if (tooLarge) return;
    // Otherwise a reload would bring back the link’s text.
    if (location.hash !== '') history.replaceState(history.state, '', location.pathname);
    setInput({ text, pastedAt, source });
  }

  function replaceText(text: string, source: PageInput['source']): void {
    if (!checkSize(text)) replaced.keep();
    setText(text, source);
  }

  async function openFile(file: File): Promise<void> {
    const request = (latestRequest.current += 1);
    const text = await readTextFile(file).catch((error: Error) => error);
    if (request !== latestRequest.current) return;
    if (typeof text === 'string') replaceText(text, 'pasted');
    else setRefusal(text.message);
  }

  const openLink = useEffectEvent(async (): Promise<void> => {
    const request = (latestRequest.current += 1);
    const fragment = location.hash.slice(1);
    const linked = await fromFragment(fragment);
    if (request !== latestRequest.current) return;
    setRefusal(!linked && isLinkText(fragment) ? BROKEN_LINK : undefined);
    if (input.source !== 'link') beforeLink.current = input;
    if (linked) {
      replaced.keep();
      setInput({ text: linked.text, pastedAt: linked.at ?? Date.now(), source: 'link' });
    } else if (fragment === '' && input.source === 'link') setInput(beforeLink.current);
  });
  useEffect(() => {
    const listener = (): void => void openLink();
    listener();
    window.addEventListener('hashchange', listener);
    return () => window.removeEventListener('hashchange', listener);
  }, []);
  useSavedInput(input, setInput, replaced.texts, replaced.setTexts);

  const restore = replaced.texts.length > 0 ? replaced.restore : undefined;
  return { input, refusal, setText, replaceText, restore, openFile };
}

/** Compresses text to raw deflate in base64url. */
export async function deflateText(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  let binary = '';
  for (const byte of new Uint8Array(await new Response(stream).arrayBuffer())) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Browsers expand a whole chunk at once, by a factor of up to 1,000. */
const CHUNK_BYTES = 1024;

/** Reverses {@link deflateText}. Rejects if the data is damaged, or as soon as it exceeds `maxLength` characters. */
export async function inflateText(data: string, maxLength = Infinity): Promise<string> {
  const bytes = Uint8Array.from(atob(data.replaceAll('-', '+').replaceAll('_', '/')), (char) => char.charCodeAt(0));
  let offset = 0;
  let text = '';
  const source = new ReadableStream<BufferSource>({
    pull(controller) {
      if (offset >= bytes.length) controller.close();
      else controller.enqueue(bytes.slice(offset, offset + CHUNK_BYTES));
      offset += CHUNK_BYTES;
    },
  });
  const sink = new WritableStream<string>({
    write(chunk) {
      text += chunk;
      if (text.length > maxLength) throw new RangeError(`The text is longer than ${maxLength} characters.`);
    },
  });
  await source.pipeThrough(new DecompressionStream('deflate-raw')).pipeThrough(new TextDecoderStream()).pipeTo(sink);
  return text;
}

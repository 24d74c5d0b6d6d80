import type { Local } from '#engine/lua/index.ts';
import type { ReactNode } from 'react';
import { Pairs } from './Pairs.tsx';

/** A script’s local variables, without its functions. */
export function Locals({ locals }: { readonly locals: readonly Local[] }): ReactNode {
  const values = locals.filter(({ value }) => value !== 'function');
  return <Pairs pairs={values.map(({ name, value }) => [name, value])} />;
}

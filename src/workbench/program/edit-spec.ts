import { validateSpec, type ProgramFile, type RunSpec } from '#engine/runtime/index.ts';

export interface SpecProps {
  readonly spec: RunSpec;
  readonly onChange: (spec: RunSpec) => void;
}

/** Returns the spec if everything but its code is valid. */
export function ifValid(spec: RunSpec): RunSpec | undefined {
  try {
    validateSpec({ ...spec, files: spec.files.map((file) => ({ ...file, source: '' })) });
    return spec;
  } catch {
    return undefined;
  }
}

export function withNewFile(spec: RunSpec): RunSpec {
  const names = new Set(spec.files.map(({ name }) => name));
  let number = names.size + 1;
  while (names.has(`process-${number}.js`)) number++;
  return { ...spec, files: [...spec.files, { name: `process-${number}.js`, source: '' }] };
}

/** Faults follow a renamed file. */
export function withFileChange(spec: RunSpec, name: string, change: Partial<ProgramFile>): RunSpec {
  return {
    ...spec,
    files: spec.files.map((file) => (file.name === name ? { ...file, ...change } : file)),
    faults: spec.faults.map((fault) => (fault.process === name ? { ...fault, process: change.name ?? name } : fault)),
  };
}

/** Drops the faults of any file that is gone. */
export function withFiles(spec: RunSpec, files: readonly ProgramFile[]): RunSpec {
  return { ...spec, files, faults: spec.faults.filter((fault) => files.some(({ name }) => name === fault.process)) };
}

export function withoutFile(spec: RunSpec, name: string): RunSpec {
  const files = spec.files.filter((file) => file.name !== name);
  return withFiles(spec, files);
}

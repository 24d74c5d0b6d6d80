import type { KnownMessage } from './known-message.ts';
import { AUTHENTICATION } from './topics/authentication.ts';
import { CLI } from './topics/cli.ts';
import { CLIENT_OPTIONS } from './topics/client-options.ts';
import { CLUSTER } from './topics/cluster.ts';
import { DISCONNECTION } from './topics/disconnection.ts';
import { FLOWS } from './topics/flows.ts';
import { JOB_OPTIONS } from './topics/job-options.ts';
import { JOB_STATE } from './topics/job-state.ts';
import { NETWORK } from './topics/network.ts';
import { OBLITERATE } from './topics/obliterate.ts';
import { OTHER_QUEUES } from './topics/other-queues.ts';
import { SCHEDULERS } from './topics/schedulers.ts';
import { SCRIPTS } from './topics/scripts.ts';
import { SERVER } from './topics/server.ts';
import { WORKERS } from './topics/workers.ts';

export type { KnownMessage };

const TABLE = {
  ...CLI,
  ...AUTHENTICATION,
  ...SERVER,
  ...CLUSTER,
  ...CLIENT_OPTIONS,
  ...NETWORK,
  ...WORKERS,
  ...JOB_OPTIONS,
  ...SCHEDULERS,
  ...OBLITERATE,
  ...FLOWS,
  ...DISCONNECTION,
  ...JOB_STATE,
  ...OTHER_QUEUES,
  ...SCRIPTS,
};

export type MessageId = keyof typeof TABLE;

/** Causes come before their effects, and specific wordings before general ones. The first match wins. */
export const MESSAGES: Readonly<Record<MessageId, KnownMessage>> = TABLE;

export const MESSAGE_IDS = Object.keys(TABLE) as readonly MessageId[];

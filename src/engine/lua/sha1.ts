import { sha1 as digest } from '@noble/hashes/legacy.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { toByteArray } from '#engine/redis/index.ts';

/** The SHA-1 of a byte string in hexadecimal. The browser's own is asynchronous, so a command cannot use it. */
export const sha1 = (bytes: string): string => bytesToHex(digest(toByteArray(bytes)));

import type { Code } from './muster-client.js';

/** An English sentence for each refusal code of the protocol. */
export declare const SENTENCES: Partial<Record<Code, string>>;

/** How a field is stored: by a kind, or as an enum with its names by value. */
export type Kind = 'bool' | 'chars' | 'double' | 'id' | 'int' | 'uint' | 'word' | Readonly<Record<number, string>>;

export type Field = [name: string, bytes: number, kind: Kind];

/** A block of SBE: its fixed fields without gaps, its groups, and its data. */
export type Layout = [
    fields: Field[],
    groups?: [name: string, entriesMax: number, entry: Layout][],
    data?: [name: string, bytesMax: number, isText: number][]];

/** A message, with the rule of a request. `plainSince` is its first schema version, or -1 if it is not plain. */
export type Declaration = [
    templateId: number, layout: Layout,
    retry?: 'request' | 'query' | 'call' | 'write', plainSince?: number, replyId?: number, unknownAfter?: string];

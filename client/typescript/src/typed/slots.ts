// The slots of a state or an event, and which of them the last delta has changed.

export class Slots {
    /** The changed slots in ascending order, and the values that they had. */
    changed: number[] = [];
    earlier: number[] = [];

    constructor(readonly values: Int32Array) {}

    /** Slots are set in ascending order. */
    set(slot: number, value: number): void {
        if (this.values[slot] !== value) {
            this.changed.push(slot);
            this.earlier.push(this.values[slot]);
            this.values[slot] = value;
        }
    }

    /** Returns the index in `changed` of the first slot from a given slot on. */
    indexFrom(slot: number): number {
        let [low, high] = [0, this.changed.length];
        while (low < high) {
            const middle = low + high >> 1;
            if (this.changed[middle] < slot) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    isChanged(from: number, count = 1): boolean {
        return this.changed[this.indexFrom(from)] < from + count;
    }

    earlierAt(slot: number): number {
        const index = this.indexFrom(slot);
        return this.changed[index] === slot ? this.earlier[index] : this.values[slot];
    }

    /** Returns the numbers of the changed elements among those of a size from a slot on. */
    changedElements(from: number, stride: number, count: number): number[] {
        const numbers: number[] = [];
        for (let i = this.indexFrom(from); this.changed[i] < from + count * stride; i++) {
            const number = Math.floor((this.changed[i] - from) / stride);
            if (number !== numbers.at(-1)) {
                numbers.push(number);
            }
        }
        return numbers;
    }
}

// Sounds from oscillators. The key M mutes them.

import { isTyping } from './controls.js';

/** The wave, its first and last pitch in Hz, and its length in seconds. */
const SOUNDS = {
    hit: ['square', 220, 90, 0.05],
    kill: ['square', 330, 50, 0.14],
    hurt: ['sawtooth', 160, 50, 0.2],
    blast: ['sawtooth', 90, 25, 0.35],
    coin: ['triangle', 990, 1_760, 0.09],
    spell: ['sine', 300, 1_200, 0.3],
    fanfare: ['triangle', 390, 1_050, 0.7]
} as const;
const PAUSE_S = 0.07;

let audio: AudioContext | undefined;
const playedS = new Map<string, number>();

// A browser allows sound only after the player has done something.
['keydown', 'mousedown'].forEach(type => addEventListener(type, () => audio ??= new AudioContext()));
addEventListener('keydown', ({ code }) => {
    if (code === 'KeyM' && !isTyping()) {
        localStorage.setItem('sound', localStorage.getItem('sound') === 'off' ? 'on' : 'off');
    }
});

export function play(name: keyof typeof SOUNDS): void {
    if (!audio || document.hidden || audio.currentTime < (playedS.get(name) ?? 0) + PAUSE_S ||
        localStorage.getItem('sound') === 'off') {
        return;
    }
    const [type, frequency, lastHz, lengthS] = SOUNDS[name];
    const [wave, volume] = [new OscillatorNode(audio, { type, frequency }), new GainNode(audio)];
    const endS = audio.currentTime + lengthS;
    playedS.set(name, audio.currentTime);
    wave.frequency.setValueAtTime(frequency, audio.currentTime).exponentialRampToValueAtTime(lastHz, endS);
    volume.gain.setValueAtTime(0.05, audio.currentTime).exponentialRampToValueAtTime(0.003, endS);
    wave.connect(volume).connect(audio.destination);
    wave.start();
    wave.stop(endS);
}

import js from '@eslint/js';

export default [
    { ignores: ['pages', '.vitepress/*/'] },
    js.configs.recommended,
    { rules: { 'max-len': ['error', 120], 'no-undef': 'off' } }];

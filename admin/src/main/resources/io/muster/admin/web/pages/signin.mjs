// Exchanges a token for a session. The browser does not store the token.

import { connect, signIn } from '../lib/api.mjs';
import { html } from '../lib/html.mjs';
import { icon } from '../lib/icons.mjs';
import { logo } from '../lib/lanes.mjs';
import { state } from '../lib/parts.mjs';
import { here, route } from '../lib/route.mjs';

export const title = 'Sign in';
export const key = 'signin';

let problem;

export const actions = { signIn: async ({ token }) => problem = await signIn(token.trim()) };

/** The demo prints an address with its token in the fragment, which browsers do not send to any server. */
export function begin()
{
    const { token } = route().params;
    history.replaceState(null, '', here({ token: '' }));
    return token ? actions.signIn({ token }) : connect();
}

export const view = () => html`<section class="sign-in">${logo()}<h1>Muster</h1>
    <p class="quiet">For operators. The audit records each change with the name of your token.</p>
    <form data-action="signIn"><label class="field">Token
    <input name="token" type="password" autocomplete="current-password" required></label>
    <p role="alert">${problem && state(`${problem.code} ${problem.detail}`, 'bad')}</p>
    <button class="btn primary">${icon('lock')}Sign in</button></form>
    <p class="quiet">The first token is in <code>conf/admin.token</code> of the data directory. An admin creates
    others with <code>./muster token create</code>.</p></section>`;

/** @file Starts the dashboard, or asks the user to sign in first. */

import { clientEvents, sessionKey } from './api/client.js';
import { askOtherTabs, readSession, sessionEvents, takeHandover } from './api/session.js';
import { render } from './core/dom.js';
import { showShell } from './shell/shell.js';
import { showSignIn } from './shell/sign-in.js';
import { applyTheme } from './shell/theme.js';
import { button, emptyState, toast } from './widgets/parts.js';

const root = document.getElementById('app');
const reload = () => location.reload();

async function start(signInError, isFirstTry = false) {
  let session;
  try {
    session = await readSession();
  } catch (error) {
    return render(root, emptyState('The dashboard cannot start', error.message, 'bad', button('Try again', reload)));
  }
  if (!session.signedIn) {
    // Asking only once keeps two tabs from passing an outdated key back and forth.
    if (isFirstTry) askOtherTabs();
    return askToSignIn(session, signInError, () => start());
  }
  // Another tab may sign in as someone else. Loading the page anew forgets all that the former user could see.
  sessionEvents.addEventListener('key', reload);
  const closeShell = showShell(root, session);
  clientEvents.addEventListener('unauthorized', () => {
    closeShell();
    sessionKey.set(null);
    askToSignIn(session, 'Your session has ended. Sign in again.', reload);
  }, { once: true });
}

/** Shows the sign-in page until this tab or another one has signed in. */
function askToSignIn(session, message, proceed) {
  const finish = () => {
    sessionEvents.removeEventListener('key', finish);
    proceed();
  };
  sessionEvents.addEventListener('key', finish);
  showSignIn(root, session, message, finish);
}

applyTheme();
clientEvents.addEventListener('warning', ({ detail }) => toast(detail, 'bad'));
start(takeHandover(), true);

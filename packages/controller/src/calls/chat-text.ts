// Escapes text from users and hosts, so that a chat does not read it as mentions or links.
import type { Call } from '@gardener-inplace/rollout';

/** This invisible character breaks up a mention or a link. */
const zeroWidthSpace = '\u200B';

/**
 * Matches an `@` that may start a mention. An `@` within a word, as in `os@sha256:…`, mentions no
 * single user, but Discord finds `@everyone` even there.
 */
const mention = /(?<![a-z\d])@|@(?=all|channel|everyone|here)/gi;

/**
 * Matches the `&` of an HTML entity and the `]` of a link. Markdown turns `&#64;` into `@`, and
 * `[label](url)` hides an address.
 */
const markdown = /&(?=#?\w+;)|\](?=[(:])/g;

/**
 * Disables the mentions and labeled links in a string. Slack, Google Chat and Teams write those in
 * angle brackets. We do not know which chat is behind an address, and not all of them decode
 * `&lt;`, so the brackets are replaced with similar characters.
 */
export const escapeForChat = (text: string): string =>
  text
    .replaceAll('<', '‹')
    .replaceAll('>', '›')
    .replace(mention, `$&${zeroWidthSpace}`)
    .replace(markdown, `$&${zeroWidthSpace}`);

/** Chats display the values under these top-level keys of a request body. */
const chatKeys = ['text', 'blocks', 'attachments', 'cards', 'cardsV2', 'embeds'];

/** Chats display these too, but other programs also take their data under such keys. */
const ambiguousKeys = ['content', 'message', 'title', 'sections'];

/** Whether a chat displays the value under this top-level key of a hook's body. */
export const isShownInChat = (key: string, { notification }: Call['action']): boolean =>
  chatKeys.includes(key) || (notification === true && ambiguousKeys.includes(key));

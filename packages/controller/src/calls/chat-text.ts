// Keeps what users and hosts have written from being read as a chat's markup.

/** Invisible, and ends a mention or a link before it begins. */
const zeroWidthSpace = '\u200B';

/**
 * An `@` within a word, as in `os@sha256:…`, mentions no single user. But Discord finds `@everyone`
 * even there.
 */
const mention = /(?<![a-z\d])@|@(?=all|channel|everyone|here)/gi;

/** Markdown turns `&#64;` into `@`, and `[label](url)` hides an address. */
const markdown = /&(?=#?\w+;)|\](?=[(:])/g;

/**
 * The text without mentions and labeled links. Slack, Google Chat and Teams write those in angle
 * brackets. We do not know which chat is behind an address, and not all of them decode `&lt;`, so
 * the brackets are replaced with similar characters.
 */
export const chatText = (text: string): string =>
  text
    .replaceAll('<', '‹')
    .replaceAll('>', '›')
    .replace(mention, `$&${zeroWidthSpace}`)
    .replace(markdown, `$&${zeroWidthSpace}`);

const chatKeys = ['text', 'blocks', 'attachments', 'cards', 'cardsV2', 'embeds'];

/** Other programs take data under these names too. */
const commonKeys = ['content', 'message', 'title', 'sections'];

/** Whether a chat displays what is below this top-level key of a body. */
export const isShownInChat = (key: string, isNotification: boolean): boolean =>
  chatKeys.includes(key) || (isNotification && commonKeys.includes(key));

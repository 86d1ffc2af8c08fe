import type { ImportedSettings, ImportedValue, ImportInput, Problem } from '@quorate/server/service';
import type { Setting } from './read-settings.ts';

/**
 * The state of translating zoo.cfg into flags. Each setting is consumed once, so that the unconsumed ones can be ignored or
 * rejected at the end.
 */
export class Translation implements ImportedSettings {
  readonly values: Map<string, ImportedValue> = new Map();
  readonly notes: string[] = [];
  readonly warnings: string[] = [];
  readonly problems: Problem[] = [];
  /** The settings that have not been consumed yet, by key. */
  readonly left: Map<string, Setting> = new Map();
  private readonly given: ImportInput['given'];
  private readonly defaults: ImportInput['defaults'];

  constructor(given: ImportInput['given'], defaults?: ImportInput['defaults']) {
    this.defaults = defaults;
    this.given = given;
  }

  /**
   * Adds settings; a later one overrides an earlier one with the same key, as in ZooKeeper. A string argument is the error of an
   * unreadable file.
   */
  add(settings: readonly Setting[] | string): void {
    if (typeof settings === 'string') return this.fail(`${settings}.`);
    for (const setting of settings) {
      const earlier = this.left.get(setting.key);
      if (earlier !== undefined && earlier.value !== setting.value)
        this.notes.push(`${earlier.origin} is overridden by ${setting.origin}`);
      this.left.set(setting.key, setting);
    }
    return undefined;
  }

  /**
   * Consumes a setting. Returns undefined if it is missing or empty. A value with quotes or a trailing comment is rejected,
   * because Java properties would treat those as part of the value.
   */
  take(key: string): Setting | undefined {
    const setting = this.left.get(key);
    this.left.delete(key);
    if (setting === undefined || setting.value === '') return undefined;
    if (setting.isUncertain === true)
      this.refuse(setting, 'depends on a condition, a command or an unset variable, and scripts are not run. Set it in zoo.cfg');
    else if (/(^|\s)#/u.test(setting.value))
      this.refuse(setting, 'has a comment after its value. Move the comment to its own line');
    else if (/^["'“‘]|["'”’]$/u.test(setting.value)) this.refuse(setting, 'has quotes around its value. Remove them');
    else return setting;
    return undefined;
  }

  /**
   * Consumes a boolean setting, and returns it only if it is on. A value that is neither true nor false is rejected instead of
   * guessed.
   */
  takeIfOn(key: string): Setting | undefined {
    const setting = this.take(key);
    if (setting === undefined || isOff(setting)) return undefined;
    if (isOn(setting)) return setting;
    this.refuse(setting, `must be true or false, but is ${JSON.stringify(setting.value)}`);
    return undefined;
  }

  /** Returns the value of a flag that was given on the command line or as an environment variable. */
  flag(name: string): string | undefined {
    return this.given.get(name)?.text;
  }

  /** Returns the value that a flag has if zoo.cfg does not set it: the given one, or the default of the image or systemd unit. */
  flagOrDefault(name: string): string | undefined {
    return this.flag(name) ?? this.defaults?.get(name)?.text;
  }

  set(flag: string, { origin }: Pick<Setting, 'origin'>, text: string): void {
    this.values.set(flag, { text, origin });
  }

  /** Notes that a setting is ignored. Its value is never logged, because it may be a password. */
  ignore({ origin }: Setting, reason: string): void {
    this.notes.push(`ignored: ${origin}, because ${reason}`);
  }

  refuse({ origin }: Setting, text: string): void {
    this.fail(`${origin} ${text}.`);
  }

  fail(text: string): void {
    this.problems.push({ code: 'E_ZOO_CFG', text, exit: 78 });
  }
}

export const isOn = ({ value }: Setting): boolean => /^(true|yes)$/iu.test(value);
export const isOff = ({ value }: Setting): boolean => /^(false|no|)$/iu.test(value);

/** What a history cannot tell about the run. */
export interface CheckOptions {
  /**
   * Whether servers lost their disks or were replaced. Writes acknowledged at level `one` can then
   * be lost. Implies `newIds`. Default: whether clocks name two incarnations of a server, such as
   * `s1~a` and `s1~b`.
   */
  readonly lostDisks?: boolean | undefined;
  /**
   * Whether servers may have taken new ids, with or without losing a disk (SPEC.md ). The
   * old ids are then finalised, and leave the clocks when no live version has them. Default:
   * whether ids name incarnations at all, such as `s1~a`.
   */
  readonly newIds?: boolean | undefined;
  /**
   * Whether old disks were restored or copied. Dots can then repeat (SPEC.md, limits of the
   * promises), and rules that rest on dots are skipped. Implies `lostDisks`. Default: false.
   */
  readonly restoredDisks?: boolean | undefined;
  /** How many findings of each rule are described; all are counted. Default: 3. */
  readonly findingsMax?: number | undefined;
}

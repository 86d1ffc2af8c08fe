import type { MemberId } from '../identifiers.ts';

/** What a member supports. Of two records for one member, the one with the higher `incarnation` holds. */
export interface MemberFeatures {
  readonly member: MemberId;
  readonly incarnation: number;
  /** A set of bits, whose meanings `@quorate/replica` defines. */
  readonly features: number;
  /** As in the member's hello. */
  readonly commandTypes?: string;
}

// @ts-check
// Knows whether phones can join. It asks again after a failed request, and after each restart, which may have added --room.
import { getInvitation } from "../../shared/api.js";

/** @import { Invitation } from "../../shared/api.js" */

export function followInvitation() {
  /** @type {Invitation | null} */
  let current = null;
  /** @type {string | null} */
  let askedIn = null;

  return {
    /** Returns what phones still need, or null while that is unknown. */
    current: () => current,
    /** @param {string | null} epoch */
    async update(epoch) {
      if (epoch === askedIn) return;
      askedIn = epoch;
      const invitation = await getInvitation();
      if (invitation === null) askedIn = null;
      else current = invitation;
    },
  };
}

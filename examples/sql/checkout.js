// @ts-check
// Starts a workflow, approves it, and prints its result. PGHOST, PGUSER and the other variables of psql name the database.
// usage: node checkout.js NAME

import { setTimeout } from "node:timers/promises";
import pg from "pg";

/** @typedef {{ phase: string, detail: string, result: { item: string, approvedBy: string } | null }} Workflow */

/**
 * Waits up to a minute for the end of a workflow. It has no row until the program has taken its start.
 * @param {pg.Client} db
 * @param {string} name
 * @returns {Promise<Workflow>}
 */
async function ended(db, name) {
  for (const limit = Date.now() + 60_000; Date.now() < limit; await setTimeout(100)) {
    const { rows } = await db.query(
      `select phase, detail, result from talma_workflows
       where type = 'checkout' and name = $1 and phase in ('DONE', 'FAILED', 'CANCELLED', 'ABANDONED')`,
      [name],
    );
    if (rows.length > 0) return rows[0];
  }
  throw new Error(`The workflow ${name} has not ended within a minute; it goes on`);
}

const name = process.argv[2];
const db = new pg.Client();
await db.connect();
try {
  await db.query("select talma_start('checkout', $1, $2)", [name, { item: "tea" }]);
  await db.query("select talma_deliver('checkout', $1, 'mail 17', 'Approved', $2)", [name, { by: "sales" }]);
  const { phase, detail, result } = await ended(db, name);
  console.log(phase, result === null ? detail : `${result.item}, approved by ${result.approvedBy}`);
} finally {
  await db.end();
}

import assert from "node:assert/strict";
import { test } from "node:test";
import { initialState, readFeed, step } from "../../wwwroot/js/shop/failure-machine.js";

const facts = (status, hasEndpoint = status !== 500, rejects = status === 500 ? false : null) => ({ status, hasEndpoint, rejects });
const FULL = facts(500, true, true);

/** A fail page on a simulated clock. Its requests get `shop` from `sender`, and `log` has its actions with their seconds. */
function openPage(shown, { holdsForm = false, autoRefreshes = false, random = () => 0 } = {}) {
  const page = { state: initialState(shown, holdsForm), shop: shown, sender: "demoApp", now: 0, log: [] };
  page.send = (event) => {
    const { state, action } = step(Object.freeze(page.state), event, { now: page.now, random: random() });
    page.state = state;
    if (action) page.log.push(`${action} ${page.now / 1000}`);
    if (action !== "request" && action !== "check") return;
    const { status } = page.shop, passes = page.replacesErrors && (state.wrapsErrors || status === 200);
    const sender = passes ? "demoApp" : page.sender, hasPage = sender === "demoApp" && action === "request" && status >= 500;
    page.send({ type: "response", sender, status, failure: hasPage ? page.shop : null, isCheck: action === "check" });
  };
  page.feed = (said, reason = `${said.status} ${said.rejects}`) => page.send({ type: "feed", facts: said, reason, autoRefreshes });
  page.change = (next) => page.feed((page.shop = next));
  page.wait = (seconds) => {
    const end = page.now + seconds * 1000;
    for (let timers = 0; page.state.dueAt !== null && page.state.dueAt <= end; timers++) {
      assert.ok(timers < 10_000, `The page's timer stays due at ${page.state.dueAt}.`);
      page.now = page.state.dueAt;
      page.send({ type: "due" });
    }
    page.now = end;
  };
  return page;
}

test("Return_ThatTheFeedReports_ReloadsAtOnce_AndSendsNothingElse", () => {
  const page = openPage(facts(504));
  page.feed(facts(504));
  page.wait(60);
  page.change(facts(200));
  page.send({ type: "roomRefresh" });
  assert.deepEqual(page.log, ["reload 60"]);
});

test("Feed_ThatIsAMomentLate_CausesNoRequest", () => {
  const page = openPage(facts(500));
  page.feed(facts(200));
  page.wait(1);
  page.feed(facts(500));
  page.wait(60);
  assert.deepEqual(page.log, []);
});

test("Feed_ThatSaysServingWhileRequestsFail_LosesToThem", () => {
  const page = openPage(facts(504));
  for (let second = 0; second < 45; second++) {
    page.feed(facts(200));
    page.wait(1);
  }
  assert.deepEqual(page.log.splice(0), ["check 1.5", "check 4.5", "check 10.5", "check 22.5", "check 38.5"]);

  page.send({ type: "roomRefresh" });
  page.shop = facts(200);
  page.wait(16);
  assert.deepEqual(page.log, ["request 45", "show 45", "check 61", "reload 61"]);
});

test("Check_ThatMeetsAnotherFailure_FetchesItsPage", () => {
  const page = Object.assign(openPage(facts(500)), { shop: facts(504) });
  page.feed(facts(200));
  page.wait(5);
  assert.deepEqual(page.log, ["check 1.5", "request 1.5", "show 1.5", "check 4.5"]);
});

test("Endpoint_ThatGoes_IsAskedAboutOnce_UnlessTheRoomRefreshesOrItIsHidden", () => {
  const logOf = (shown, options) => {
    const page = openPage(shown, { random: () => 0.5, ...options });
    page.feed(shown);
    page.change(facts(500, false));
    page.wait(60);
    return page.log;
  };
  assert.deepEqual(logOf(facts(500, true)), ["request 0.5", "show 0.5"]);
  assert.deepEqual(logOf(facts(500, true), { autoRefreshes: true }), []);
  assert.deepEqual(logOf(facts(500, null)), []);
});

test("Reason_ThatChangesWhileTheStatusStays_IsAskedAboutOnce", () => {
  const page = openPage(FULL, { autoRefreshes: true });
  for (const reason of ["OOM", "OOM", "READONLY", "READONLY"]) {
    page.feed(FULL, reason);
    page.wait(60);
  }
  assert.deepEqual(page.log, ["request 120", "show 120"]);
});

test("Reason_ThatChangedBeforeTheFeedCame_IsAskedAbout", () => {
  const page = openPage(FULL);
  page.change(facts(500, true));
  page.wait(60);
  assert.deepEqual(page.log, ["request 0", "show 0"]);
});

test("Reason_ThatChangesWhileARequestIsUnderWay_IsAskedAboutAgain", () => {
  const feed = (reason) => ({ type: "feed", facts: FULL, reason, autoRefreshes: false });
  const response = { type: "response", sender: "demoApp", status: 500, failure: FULL, isCheck: false };
  const state = [feed("OOM"), { type: "roomRefresh" }, feed("READONLY"), response]
    .reduce((before, event) => step(before, event, { now: 0, random: 0 }).state, initialState(FULL, false));
  assert.equal(state.phase, "outdated");
});

test("Feed_GivesTheStatusAndTheEndpointThatARequestWouldGet", () => {
  const factsOf = (status, endpoints) =>
    readFeed({ route: { service: "testdb", status }, database: { rejects: true }, diagnosis: { endpoints } }).facts;
  assert.deepEqual([factsOf("Serving", 2), factsOf("Refused", 0), factsOf("Silent", 1), factsOf("Unknown", null)], [
    { status: 200, hasEndpoint: true, rejects: null }, { status: 500, hasEndpoint: false, rejects: true },
    { status: 504, hasEndpoint: true, rejects: null }, { status: null, hasEndpoint: null, rejects: null },
  ]);
});

test("Reason_InTheFeed_ChangesWithThePagesWords", () => {
  const reasonOf = ({ service = "testdb", detail = "connection refused", error = null, ...database }) => readFeed({
    route: { service, status: "Refused", detail }, database: { rejects: false, tunnelBroken: false, ...database }, diagnosis: {}, error,
  }).reason;
  const different = [
    {}, { rejects: true, detail: "OOM" }, { rejects: true, detail: "READONLY" }, { tunnelBroken: true }, { error: "unreachable" },
    { service: "group" },
  ];
  assert.equal(new Set(different.map(reasonOf)).size, different.length);
  assert.equal(reasonOf({ detail: "connection lost" }), reasonOf({}));
});

test("Form_IsCalledResendable_OnlyWhileTheShopWorks", () => {
  const page = openPage(facts(504), { holdsForm: true }), phases = [];
  page.feed(facts(504));
  page.feed(facts(200));
  for (const next of [facts(200), facts(504)]) {
    phases.push(page.state.phase);
    page.change(next);
    page.wait(2);
  }
  assert.deepEqual([...phases, page.state.phase], ["disputed", "resendable", "current"]);
});

test("Request_ThatSomebodyElseAnswers_WrapsErrorsOnlyForAReplacedPage", () => {
  for (const sender of ["none", "noBackend", "signIn", "replaced"]) {
    const page = Object.assign(openPage(facts(500)), { sender, replacesErrors: sender === "replaced", shop: facts(504) });
    page.send({ type: "roomRefresh" });
    assert.deepEqual(page.log.slice(1), sender === "replaced" ? ["request 0", "show 0"] : ["checkNetwork 0"]);
    assert.equal(page.state.wrapsErrors, sender === "replaced");
  }
});

test("Page_BehindAProxyThatChangesTheStatusOrRedirects_StillTurnsIntoThe504", () => {
  for (const sender of ["none", "noBackend", "signIn"]) {
    const page = Object.assign(openPage(facts(500)), { sender, replacesErrors: true });
    page.change(facts(504));
    page.wait(6);
    assert.equal(page.state.shown.status, 504, sender);
  }
});

test("Page_AfterAnyEvents_EndsAtTheTruth_AndNeverReloadsAForm", () => {
  const WORLDS = [facts(200), facts(500), facts(500, true), FULL, facts(504)];
  for (let seed = 1; seed <= 2000; seed++) {
    let value = seed * 7919;
    const random = () => (value = (value * 48271) % 2147483647) / 2147483647, pick = (items) => items[Math.floor(random() * items.length)];
    const holdsForm = pick([true, false]), page = openPage(facts(500), { holdsForm, random });
    const moves = [
      () => page.feed(pick([...WORLDS, facts(null, null)])), () => { page.shop = pick([...WORLDS, facts(429)]); },
      () => { page.sender = pick(["demoApp", "demoApp", "replaced", "none", "noBackend", "signIn"]); },
      () => { page.replacesErrors = pick([true, false]); },
      () => page.send({ type: pick(["roomRefresh", "feedRefused"]) }), () => page.wait(pick([0.1, 1, 10])),
    ];
    for (let move = 0; move < 20; move++) pick(moves)();
    const truth = pick(WORLDS), before = page.log.length, where = `seed ${seed}`;
    page.sender = "demoApp";
    page.change(truth);
    page.wait(20);

    const hasReloaded = (from) => page.log.slice(from).some((line) => line.startsWith("reload"));
    assert.ok(!(holdsForm && hasReloaded(0)), where);
    if (truth.status !== 200) assert.deepEqual([page.state.phase, page.state.shown, hasReloaded(before)], ["current", truth, false], where);
    else assert.ok(holdsForm ? page.state.phase === "resendable" : hasReloaded(before), where);
  }
});

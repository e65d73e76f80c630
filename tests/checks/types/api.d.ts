// The browser's names for the generated types, and the types of what api.js and live.js hand out.
import type { components, paths } from "./openapi.js";

type Schemas = components["schemas"];

/**
 * The document calls every nullable field optional, but the server writes most of them as null.
 * The document does not tell which it leaves out instead ([JsonIgnore]), so test those with `?.` or `??`, and not with `=== null`.
 */
type Received<T> = T extends OperationRequest ? OperationRequest : { [Field in keyof T]-?: Received<Exclude<T[Field], undefined>> };

export type Finding = Schemas["Finding"];
export type OperationRequest = Schemas["OperationRequest"];

export type Action = Received<Schemas["NextAction"]>;
export type Audience = Received<Schemas["AudienceAnswer"]>;
export type Check = Received<Schemas["SetupCheck"]>;
export type Cluster = Received<Schemas["ClusterView"]>;
export type Condition = Received<Schemas["Condition"]>;
export type Debrief = Received<Schemas["Debrief"]>;
export type Desk = Received<Schemas["DeskView"]>;
export type Drill = Received<Schemas["DrillView"]>;
export type Ending = Received<Schemas["Ending"]>;
export type Experiment = Received<Schemas["ExperimentView"]>;
export type FailPageStatus = Received<Schemas["FailPageStatus"]>;
export type FindingReceipt = Received<Schemas["FindingReceipt"]>;
export type Guide = Received<Schemas["GuideView"]>;
export type GuideEntry = Received<Schemas["GuideEntry"]>;
export type Incident = Received<Schemas["ClusterIncident"]>;
export type Lesson = Received<Schemas["LessonView"]>;
export type Lessons = Received<Schemas["LessonsView"]>;
export type Me = Received<Schemas["Me"]>;
export type Nodes = Received<Schemas["NodesView"]>;
export type Offer = Received<Schemas["LessonOffer"]>;
export type Operation = Received<Schemas["OperationView"]>;
export type Outage = Received<Schemas["OutageStatus"]>;
export type Plan = Received<Schemas["OperationPlan"]>;
export type Progress = Received<Schemas["ProgressView"]>;
export type Refresh = Received<Schemas["Refresh"]>;
export type Report = Received<Schemas["Report"]>;
export type Round = Received<Schemas["FindingsView"]>;
export type SetupReport = Received<Schemas["SetupReport"]>;
export type SiteColumns = Received<Schemas["SiteColumns"]>;
export type SiteReport = Received<Schemas["SiteReport"]>;
export type StateSpan = Received<Schemas["StateSpan"]>;
export type StopAnswer = Received<Schemas["OperationStopAnswer"]>;
export type Strategies = Received<Schemas["StrategiesView"]>;
export type Strategy = Received<Schemas["StrategyView"]>;
export type TeamFinding = Received<Schemas["TeamFinding"]>;
export type Timeline = Received<Schemas["TimelineAnswer"]>;
export type TimelineEvent = Received<Schemas["TimelineEvent"]>;

/** The screens read `next` only while the story runs. Afterwards it is null. */
export type Story = Operation & { story: { next: string } };

/** What feed-state.js makes of the messages. Until the first snapshot, `sequence` is null, and so are `mode` and `outage`. */
export type Feed = Omit<Received<Schemas["SnapshotMessage"]>, "kind" | "at" | "epoch" | "sequence">
  & Partial<Pick<Schemas["HeartbeatMessage"], "refreshSeconds" | "notice" | "prediction">>
  & { epoch: string | null; sequence: number | null };

/** Returns the age in milliseconds by the server's clock. */
export type Since = (iso: string | null | undefined) => number | null;

export type Subscribe = (handlers: {
  onSnapshot(feed: Feed): void;
  onChange(message: Received<Schemas["ClusterMessage" | "OperationMessage" | "StopMessage" | "ProgressMessage"]>, feed: Feed): void;
  onStatus(status: { link: "connecting" | "live" | "reconnecting" | "stale"; transport: string; ageMs: number | null }): void;
}) => { readonly feed: Feed; now(): number | null; since: Since };

export type Call<Body> = Promise<
  | { ok: true; status: number; body: Body }
  | { ok: false; status: number; body?: Schemas["ProblemDetails"] | null; sentence: string }>;

export type GetJson = <Path extends keyof paths>(path: Path | `${Path}?${string}`, signal?: AbortSignal) => Promise<
  paths[Path] extends { get: { responses: { 200: { content: { "application/json": infer Body } } } } } ? Received<Body> | null : never>;

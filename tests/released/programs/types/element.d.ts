import type { Milliseconds, Op, ServerId, Simulation } from "./index.js";
export interface RaftClusterAttributes {
  servers?: number | string;
  seed?: number | string;
  speed?: number | string;
  paused?: boolean | "";
  show?: string;
  words?: string;
  "hide-logs"?: boolean | "";
  theme?: "auto" | "light" | "dark";
  controls?: boolean | string;
  run?: string;
  lesson?: string | boolean;
  whiteboard?: string | boolean;
  beat?: number | string;
}
export interface RaftClusterEventMap {
  ready: CustomEvent<{ simulation: Simulation }>;
  leaderchange: CustomEvent<{ leader: ServerId | null; term: number | null }>;
  commit: CustomEvent<{ index: number; term: number; op: Op | null }>;
  beatchange: CustomEvent<{ beat: number; count: number; text: string }>;
  error: CustomEvent<{ error: Error }>;
}
export class RaftCluster extends HTMLElement {
  readonly simulation: Simulation | undefined;
  playing: boolean;
  now: Milliseconds;
  next(): boolean;
  back(): boolean;
  still(): Promise<Blob>;
  addEventListener<Type extends keyof RaftClusterEventMap>(
    type: Type,
    listener: (this: RaftCluster, event: RaftClusterEventMap[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (this: HTMLElement, event: HTMLElementEventMap[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
}
declare global {
  interface HTMLElementTagNameMap {
    "raft-cluster": RaftCluster;
  }
}
export type RaftClusterProps = RaftClusterAttributes & {
  [Type in keyof RaftClusterEventMap as `on${Type}`]?: (event: RaftClusterEventMap[Type]) => void;
};
// The compiler ignores these types if React or Preact is not installed.
// @ts-ignore
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      // @ts-ignore
      "raft-cluster": RaftClusterProps & Omit<IntrinsicElements["b"], "ref"> & { ref?: Ref<RaftCluster> };
    }
  }
}
// @ts-ignore
declare module "preact" {
  namespace JSX {
    interface IntrinsicElements {
      // @ts-ignore
      "raft-cluster": RaftClusterProps & Omit<IntrinsicElements["b"], "ref"> & { ref?: Ref<RaftCluster> };
    }
  }
}

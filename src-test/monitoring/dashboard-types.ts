// The type of deploy/grafana/paddock.json, built from Grafana's own types.
import type { Dashboard, Panel, RowPanel } from '@grafana/schema';
import type { Options as StatOptions } from '@grafana/schema/dist/esm/raw/composable/stat/panelcfg/x/StatPanelCfg_types.gen';

/** Replaces each string enum with its values, as JSON has them. */
type Json<T> = T extends string ? `${T}` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;

/** Grafana's package has no type for a Prometheus query. */
type Query = { refId: string; expr: string; legendFormat: string; instant?: boolean; range?: boolean };

type Common = Omit<Panel, 'type' | 'options' | 'targets'> & { targets: Query[] };

// Grafana supplies the defaults of omitted options.
type Stat = Common & { type: 'stat'; options: Partial<StatOptions> };
type TimeSeries = Common & { type: 'timeseries' };

type PaddockDashboard = Json<Omit<Dashboard, 'panels'> & { panels: Array<RowPanel | Stat | TimeSeries> }>;

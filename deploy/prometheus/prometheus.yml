# A sample configuration. Replace the targets, and add your Alertmanager.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml
  - space-alerts.yml

scrape_configs:
  - job_name: paddock
    static_configs:
      # One entry for each ensemble, with the metricsPort of all its servers and a name of its own.
      - targets: [zk1.example.com:7000, zk2.example.com:7000, zk3.example.com:7000]
        labels: {paddock_ensemble: main}

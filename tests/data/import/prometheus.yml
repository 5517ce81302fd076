global: {scrape_interval: 15s}
scrape_configs:
  - {job_name: node, static_configs: [{targets: ['127.0.0.1:9100']}]}
  - job_name: web
    metrics_path: /probe
    params: {module: [http_2xx]}
    static_configs: [{targets: ['127.0.0.1:1/health']}]
    consul_sd_configs: [{server: consul}]
    relabel_configs:
      - {source_labels: [__address__], target_label: __param_target}
      - {target_label: __address__, replacement: '127.0.0.1:9115'}
  - job_name: others
    metrics_path: /probe
    scrape_interval: 2m
    file_sd_configs: [{files: ['targets*.yml']}]
    relabel_configs: [{source_labels: [module], target_label: __param_module}]

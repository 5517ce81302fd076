modules:
  http_2xx:
    prober: http
    timeout: 5s
    http:
      follow_redirects: false
      basic_auth: {username: u, password: hunter}
      fail_if_body_not_matches_regexp: ['v\d+']
      fail_if_not_ssl: true
      preferred_ip_protocol: ip4
      ip_protocol_fallback: false
  ssh: {prober: tcp, tcp: {query_response: [{expect: ^SSH-2.0-}]}}
  mail: {prober: tcp, tcp: {query_response: [{send: STARTTLS}, {expect: ^220}, {starttls: true}]}}
  ping: {prober: icmp}
  soa: {prober: dns, dns: {query_name: example.com, query_type: SOA}}
  rpc: {prober: grpc}

"""The metrics port: the report, and the metrics of programs that listen only on loopback."""

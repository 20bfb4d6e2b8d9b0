"""Lists all groups, page by page: list_groups.py HOST:PORT TLS_DIRECTORY (docs/admin-api.md)."""
import sys
from pathlib import Path

import grpc

import admin_pb2
import admin_pb2_grpc

address, tls = sys.argv[1], Path(sys.argv[2])
credentials = grpc.ssl_channel_credentials(
    root_certificates=(tls / "ca.crt").read_bytes(),
    private_key=(tls / "tls.key").read_bytes(),
    certificate_chain=(tls / "tls.crt").read_bytes(),
)
with grpc.secure_channel(address, credentials) as channel:
    admin = admin_pb2_grpc.AdminServiceStub(channel)
    request = admin_pb2.ListGroupsRequest(page_size=1000)
    while True:
        page = admin.ListGroups(request, timeout=30)
        if page.missing_shards:
            sys.exit(f"shards {list(page.missing_shards)} did not answer")
        for group in page.groups:
            print(group.group_id, group.state, group.members)
        if not page.next_page_token:
            break
        request.page_token = page.next_page_token

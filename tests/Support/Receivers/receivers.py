"""Receives notifications, and appends each to a file as a line of JSON.

usage: receivers.py ADDRESS FOLDER STARTTLS_PORT IMPLICIT_TLS_PORT PLAIN_PORT HTTP_PORT HTTPS_PORT

FOLDER has server.pem with certificate and key, and gets received.jsonl once all ports are open. Mail over TLS needs the login
ha / s3cret-word, nobody@ is refused, and later@ deferred. A mail to scanned@ is confirmed when the next one arrives.
HTTP answers 200, or the status that the path ends in.
"""
import asyncio
import email
import email.policy
import http.server
import json
import logging
import ssl
import sys
import threading
import warnings

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

address, folder = sys.argv[1:3]
starttls_port, implicit_port, plain_port, http_port, https_port = map(int, sys.argv[3:])
logging.disable()
warnings.simplefilter("ignore")
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(f"{folder}/server.pem")
lock = threading.Lock()


def keep(**received):
    with lock, open(f"{folder}/received.jsonl", "a", encoding="utf-8") as file:
        file.write(json.dumps(received) + "\n")


class Mail:
    def __init__(self):
        self.next_mail = asyncio.Event()

    async def handle_RCPT(self, server, session, envelope, recipient, options):
        if recipient.startswith("nobody@"):
            return "550 no such user"
        if recipient.startswith("later@"):
            return "450 greylisted"
        envelope.rcpt_tos.append(recipient)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        keep(by="mail", to=",".join(envelope.rcpt_tos), subject=mail["subject"], text=mail.get_content(),
             helo=session.host_name, id=mail["message-id"], headers=",".join(mail.keys()))
        if envelope.rcpt_tos[0].startswith("scanned@"):
            self.next_mail.clear()
            await self.next_mail.wait()
        self.next_mail.set()
        return "250 queued"


class Webhook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        keep(by="webhook", to=self.path, authorization=self.headers.get("Authorization", ""), headers=str(self.headers),
             text=self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(int(self.path[-3:]) if self.path[-3:].isdigit() else 200)
        self.send_header("Location", "/elsewhere")
        self.send_header("Retry-After", "90")
        self.end_headers()
        if self.path.endswith(("400", "429")):
            self.wfile.write(f"no channel at {self.path}".encode())

    def log_message(self, *_):
        pass


def login(server, session, envelope, mechanism, given):
    return AuthResult(success=(given.login, given.password) == (b"ha", b"s3cret-word"), handled=False)


for port, options in [
    (starttls_port, dict(tls_context=tls, require_starttls=True, authenticator=login, auth_required=True)),
    (implicit_port, dict(ssl_context=tls, authenticator=login, auth_required=True, auth_require_tls=False)),
    (plain_port, {}),
]:
    Controller(Mail(), hostname=address, port=port, server_hostname="receiver", ready_timeout=60, **options).start()
for port in (http_port, https_port):
    web = http.server.ThreadingHTTPServer((address, port), Webhook)
    if port == https_port:
        web.socket = tls.wrap_socket(web.socket, server_side=True)
    threading.Thread(target=web.serve_forever, daemon=True).start()
open(f"{folder}/received.jsonl", "a", encoding="utf-8").close()
threading.Event().wait()

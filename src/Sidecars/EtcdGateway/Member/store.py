"""A database's keys in the cluster's store, through this host's gateway."""
import base64
import contextlib
import http.client
import json

# It holds the leader key until the hosts have compared their copies.
UNDECIDED = "(undecided)"


class StoreError(Exception):
    """The gateway does not answer, or refuses."""


def encode(text):
    return base64.b64encode(text.encode()).decode()


def decode(text):
    return base64.b64decode(text).decode(errors="replace")


class Keys:
    """One reading, by the names below the database's folder."""

    def __init__(self, pairs):
        self.pairs = pairs

    def text(self, name):
        return decode(self.pairs.get(name, {}).get("value", ""))

    def read(self, name, kind=dict):
        try:
            value = json.loads(self.text(name))
        except ValueError:
            return kind()
        return value if isinstance(value, kind) else kind()

    def revision(self, name):
        return int(self.pairs.get(name, {}).get("mod_revision", 0))

    def lease(self, name):
        return int(self.pairs.get(name, {}).get("lease", 0))


class Store:
    def __init__(self, settings):
        self.gateway = settings["etcd3"]
        self.folder = f"/{settings.get('namespace', 'service').strip('/')}/{settings['scope']}/"
        self.token = None

    def read(self):
        pairs = self.call("kv/range", {**self.everything(), "serializable": True}).get("kvs", [])
        return Keys({decode(pair["key"])[len(self.folder):]: pair for pair in pairs})

    def change(self, *changes, unless_changed=(), since=None):
        """Makes the changes together, unless one of those keys differs from the reading `since`."""
        compare = [
            {"key": encode(self.folder + name), "target": "MOD", "mod_revision": since.revision(name)}
            for name in unless_changed]
        return self.call("kv/txn", {"compare": compare, "success": changes}).get("succeeded", False)

    def put(self, name, value, lease=0):
        text = value if isinstance(value, str) else json.dumps(value)
        return {"request_put": {"key": encode(self.folder + name), "value": encode(text), "lease": str(lease)}}

    def delete(self, name):
        return {"request_delete_range": {"key": encode(self.folder + name)}}

    def everything(self):
        return {"key": encode(self.folder), "range_end": encode(self.folder[:-1] + "0")}

    def call(self, path, request):
        try:
            if not self.token:
                account = {"name": self.gateway["username"], "password": self.gateway["password"]}
                self.token = self.post("auth/authenticate", account)["token"]
            return self.post(path, request)
        except (OSError, ValueError, http.client.HTTPException) as error:
            raise StoreError(f"the gateway does not answer: {error}") from None

    def post(self, path, request):
        with contextlib.closing(http.client.HTTPConnection(self.gateway["host"], timeout=3)) as connection:
            connection.request("POST", f"/v3/{path}", json.dumps(request), {"Authorization": self.token or ""})
            response = connection.getresponse()
            answer = json.load(response)
        if response.status != 200:
            raise StoreError(f"the gateway refuses: {answer.get('message')}")
        return answer

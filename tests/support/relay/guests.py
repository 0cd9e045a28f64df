"""A relay's round for guests, asked by HTTP as a browser does."""

import json
import urllib.error
import urllib.request

from bench.guest_crowd import SigningGuest


class RoundAt:
    """The round at one link."""

    def __init__(self, url):
        self.url = url
        self.api = url.replace("/round/", "/v1/rounds/")

    def at_port(self, old, new):
        """Return the same round at another process of the relay."""
        return RoundAt(self.url.replace(f":{old}/", f":{new}/"))

    def ask(self, path="", body=None):
        """Return the status, and the document if there is one."""
        is_raw = body is None or isinstance(body, bytes)
        data = body if is_raw else json.dumps(body).encode()
        try:
            answer = urllib.request.urlopen(self.api + path, data, timeout=60)
        except urllib.error.HTTPError as error:
            answer = error
        with answer:
            return answer.status, json.loads(answer.read() or "null")

    def outcome(self, path="", body=None):
        """Return "ok", or the code of the refusal."""
        status, document = self.ask(path, body)
        return "ok" if status < 400 else document["code"]

    def guest(self):
        return SigningGuest(bytes.fromhex(self.ask()[1]["round"]))

    def texts(self):
        listed = self.ask("?limit=2000")[1]["texts"]
        return {each["text"]: bytes.fromhex(each["id"]) for each in listed}

    def vote(self, guest, text_id, stance):
        return self.outcome("/votes", {"votes": [guest.vote(text_id, stance)]})

    def use_code(self, guest, code):
        return self.outcome("/codes", {"guest": guest.public_key.hex(), "code": code})

    def propose(self, guest, text):
        return self.outcome("/proposals", guest.proposal(text))

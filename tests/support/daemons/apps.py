"""An app that asks for a token, with the headers that its browser would send."""

from dataclasses import dataclass

from tests.support.daemons.daemons import Answer, Api

EXTENSION = "chrome-extension://" + "abcdefghijklmnop" * 2


@dataclass
class App:
    """An app at an origin; None is a program outside a browser."""

    port: int
    origin: str | None
    token: str = ""
    code: str = ""
    secret: str = ""

    def request(self, method, path, document=None, **headers) -> Answer:
        """Send a request. An extension's GET has no Origin."""
        if self.origin == EXTENSION:
            headers |= {"Sec-Fetch-Site": "none", "Sec-Fetch-Mode": "cors"}
        elif self.origin is not None:
            headers |= {"Sec-Fetch-Site": "cross-site", "Sec-Fetch-Mode": "cors"}
        if self.origin and not (self.origin == EXTENSION and method == "GET"):
            headers["Origin"] = self.origin
        return Api(self.port, self.token).request(
            method, path, document, headers=headers
        )

    def ask(self, name, **access) -> App:
        """Ask for a token."""
        answer = self.request("POST", "/v1/token-requests", {"name": name, **access})
        assert answer.status == 201, answer
        self.code, self.secret = answer.document["code"], answer.document["secret"]
        return self

    def poll(self) -> Answer:
        """Fetch the person's answer, and keep the token if it has one."""
        answer = self.request(
            "POST", "/v1/token-requests/redeem", {"secret": self.secret}
        )
        self.token = answer.document.get("token") or self.token
        return answer

    def approved_by(self, person: Api, query: str = "") -> App:
        """Let the person approve the request, and fetch the token."""
        path = f"/v1/token-requests/{self.code}/approve{query}"
        answer = person.request("POST", path, {})
        assert answer.status == 201, answer
        assert self.poll().document["state"] == "approved"
        return self

"""Two sides that pair in memory, with a clock and dice of the test's own."""

import hashlib
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import count

from transport.pairing.inviter import Admit, DeviceInvitation, RemoveNewcomer, Reply
from transport.pairing.joiner import (
    AskInviter,
    CheckProvisioning,
    Consent,
    JoinedSpace,
    Joiner,
    JoinerAction,
    JoinFailed,
)
from transport.pairing.messages import (
    DeviceProvisioning,
    Newcomer,
    PairingFault,
    Proposal,
)
from transport.pairing.pairing_code import PairingCode, parse_code

CODE = parse_code("7-orbit-ladder")
OTHER = parse_code("7-orbit-lamp")
FROM = "192.0.2.2"
PROPOSAL = Proposal(b"s" * 16, b"p" * 32, "ada", b"d" * 16, "laptop")
NEWCOMER = Newcomer(b"k" * 32, b"h" * 32, "phone", b"c" * 64)
PROVISIONING = DeviceProvisioning(
    b"S" * 32, b"keys", (b"one", b"two"), ("192.0.2.1:7374",)
)


def dice(seed: str) -> Callable[[int], bytes]:
    """Return randomness that a seed alone determines."""
    numbers = count()
    return lambda size: hashlib.shake_256(f"{seed} {next(numbers)}".encode()).digest(
        size
    )


def invitation(code: PairingCode = CODE, *, seed: str = "inviter") -> DeviceInvitation:
    """Return an invitation that was opened at time 0."""
    return DeviceInvitation(code, PROPOSAL, dice(seed), 0)


def joining(code: PairingCode = CODE, *, seed: str = "joiner") -> Joiner:
    """Return a try to join."""
    return Joiner(code, dice(f"{seed} attempt")(16), dice(seed))


@dataclass
class Wire:
    """Carries each question to the invitation and each answer back."""

    invitation: DeviceInvitation
    now_ms: int = 0
    source: str = FROM
    """The address from which the joiner sends."""
    change: Callable[[bytes], bytes] = bytes
    """What becomes of every message on its way."""
    is_kept: bool = True
    rejection: PairingFault | None = None
    provisioning: DeviceProvisioning = PROVISIONING
    newcomer: Newcomer = NEWCOMER
    said: list[bytes] = field(default_factory=list)
    """Every message, questions and answers in turn."""
    admitted: list[Newcomer] = field(default_factory=list)
    dismissed: list[Newcomer] = field(default_factory=list)
    examined: list[DeviceProvisioning] = field(default_factory=list)

    def ask(self, question: bytes) -> bytes | None:
        """Return the answer to a question as it arrives."""
        self.said.append(question)
        answer = self._answer(self.change(question))
        if answer is None:
            return None
        self.said.append(answer)
        return self.change(answer)

    def run(self, joiner: Joiner) -> JoinedSpace | JoinFailed:
        """Carry one try to its end."""
        action: JoinerAction = joiner.start()
        while True:
            match action:
                case AskInviter(message):
                    answer = self.ask(message)
                    assert answer is not None
                    action = joiner.receive(answer)
                case Consent():
                    action = joiner.introduce(self.newcomer)
                case CheckProvisioning(provisioning):
                    self.examined.append(provisioning)
                    action = joiner.finish(is_kept=self.is_kept)
                case JoinedSpace() | JoinFailed():
                    if isinstance(action, JoinFailed) and action.message is not None:
                        self.ask(action.message)
                    return action

    def _answer(self, question: bytes) -> bytes | None:
        match self.invitation.receive(question, self.source, self.now_ms):
            case Reply(message):
                return message
            case Admit(newcomer):
                if self.rejection is not None:
                    return self.invitation.rejected(self.rejection)
                self.admitted.append(newcomer)
                return self.invitation.admitted(self.provisioning, self.now_ms)
            case RemoveNewcomer(newcomer, message):
                self.dismissed.append(newcomer)
                return message

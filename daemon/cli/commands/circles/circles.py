"""Commands that found, join, show and leave circles, and manage their members."""

import sys
from typing import Final

import click

from daemon.cli.asking import confirm
from daemon.cli.circles import (
    CIRCLE_OPTION,
    SHORT_ID,
    Duration,
    chosen_circle,
    chosen_member,
    circle_path,
    paragraph,
    print_question,
)
from daemon.cli.commands.circles import (
    guests,
    moderation,
    note_posts,
    opinions,
    post_lists,
    replies,
    topics,
)
from daemon.cli.commands.devices.internet import internet_option, read_invitation
from daemon.cli.exits import Exit
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import (
    Column,
    hint,
    pasteable,
    print_fields,
    print_json,
    print_table,
)
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import many, safe_line
from daemon.client import Client, Document, ProblemError

CIRCLE_COLUMNS: Final = (
    Column("name", wide=True),
    Column("id", spare=True),
    Column("me"),
    Column("members", right=True),
    Column("posts", right=True),
    Column("mine", right=True, spare=True),
    Column("links", right=True),
    Column("state", wide=True),
)
_MEMBER_COLUMNS: Final = (
    Column("alias", wide=True),
    Column("id", spare=True),
    Column("role", spare=True),
    Column("invited by", wide=True, spare=True),
    Column("posts", right=True),
    Column("state", wide=True),
)
_JOIN_SECONDS: Final = 120.0
_ACCEPT_OPTIONS: Final = {
    "accepts_reader": "--accept-open",
    "accepts_map": "--accept-map",
    "accepts_guests": "--accept-guests",
}
_MAX_TICKET: Final = 8192
_GUESTS: Final = "founders can let anybody with a link read all posts and vote"


@click.group("circle", short_help="Create, join, show and leave circles.")
def circle() -> None:
    """Create, join, show and leave circles: private groups that share short posts.

    A circle sees only what you publish to it. The rest of your graph stays private.
    """


@circle.command("found", short_help="Create a circle.")
@click.argument("name")
@click.option(
    "--preset",
    type=click.Choice(["strict", "broad", "multilingual", "granite"]),
    help="Similarity thresholds and model: strict or broad for English, granite for"
    " other languages, multilingual for these with a weaker model. Cannot be"
    " changed later.  [default: by the language of your notes]",
)
@click.option("--as", "alias", metavar="ALIAS", help="Your name in this circle.")
@click.option(
    "--open-at",
    metavar="RELAY",
    help="Create a public circle: this relay can read everything in it, and shows it"
    " to anyone who knows the circle's id. Cannot be changed later. Use - to"
    " read the address from standard input.",
)
@click.option(
    "--on-map",
    is_flag=True,
    help="Publish the circle's topics on that relay's collective map. The address"
    " must end in # and a map code. Cannot be changed later.",
)
@click.option(
    "--guests",
    is_flag=True,
    help="Allow founders to let anybody with a link read all posts and vote, at that"
    " relay. Cannot be changed later.",
)
@click.option("--question", metavar="TEXT", help="What the circle asks, in one line.")
@moderation.DESCRIPTION_OPTION
@pass_session
def found(
    session: Session,
    *,
    name: str,
    preset: str | None,
    alias: str | None,
    open_at: str | None,
    on_map: bool,
    guests: bool,
    question: str | None,
    description: str | None,
) -> None:
    """Create the circle NAME, with you as its founder.

    You are its only member until you invite others. No relay can read the circle unless
    you choose one with --open-at.
    """
    if open_at == "-":
        open_at = sys.stdin.readline(_MAX_TICKET).strip()
    content = {
        "name": name,
        "alias": alias,
        "open_at": open_at,
        "preset": preset,
        "on_map": on_map,
        "guests": guests,
        "question": question or "",
        "description": description or "",
    }
    answer = session.client().call("POST", "/v1/circles", content)
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"Created {safe_line(answer['name'])}. You are {_me(answer)} in it.")
    _print_readers(answer)
    if preset is None and answer["preset"] == "granite":
        hint("It has the preset granite, for languages other than English.")
    hint("To invite people: fractality circle invite")


@circle.command("invite", short_help="Create an invitation.")
@click.argument("which", metavar="[CIRCLE]", required=False)
@click.option(
    "--uses",
    type=WholeNumber(1, 100),
    default=1,
    show_default=True,
    help="How many people can join with this invitation.",
)
@click.option(
    "--valid",
    type=Duration(),
    default="7d",
    show_default=True,
    help="How long the invitation is valid, such as 30m, 12h or 7d.",
)
@click.option(
    "--admin", is_flag=True, help="Who joins with it has all rights of a founder."
)
@click.option("--revoke", is_flag=True, help="End all invitations of this device.")
@pass_session
def invite(
    session: Session,
    *,
    which: str | None,
    uses: int,
    valid: int,
    admin: bool,
    revoke: bool,
) -> None:
    """Create an invitation that lets others join CIRCLE.

    CIRCLE is optional if you are in only one.
    """
    client = session.client()
    chosen = chosen_circle(client, which)
    if revoke:
        client.call("DELETE", circle_path(chosen, "invites"))
        hint("The invitations that this device has made no longer work.")
        return
    wanted = {"uses": uses, "valid_seconds": valid} | ({"admin": True} if admin else {})
    answer = client.call("POST", circle_path(chosen, "invites"), wanted)
    if session.as_json:
        print_json(answer)
        return
    until = safe_line(answer["expires_at"])[:16].replace("T", " ")
    people = "one person" if uses == 1 else f"{uses} people"
    hint(
        f"This invitation lets {people} join {safe_line(chosen['name'])} until {until}"
        " UTC. Anybody who has it can join, so send it over a private channel."
    )
    if not answer["anywhere"]:
        hint("It works only in this network. For others: fractality internet on")
    click.echo(safe_line(answer["ticket"]))
    # Other people run this command, so it must not name this home.
    click.secho(
        "To join: fractality circle join -    (then paste the invitation, which keeps"
        " it out of the shell history)",
        err=True,
        dim=True,
    )


@circle.command("join", short_help="Join a circle with an invitation.")
@click.argument("ticket")
@click.option("--as", "alias", metavar="ALIAS", help="Your name in this circle.")
@click.option(
    "--accept-open", is_flag=True, help="Accept that a relay can read the circle."
)
@click.option(
    "--accept-map", is_flag=True, help="Accept that the circle's topics are public."
)
@click.option(
    "--accept-guests",
    is_flag=True,
    help="Accept that founders can let anybody with a link read all posts and vote.",
)
@internet_option
@pass_session
def join(
    session: Session,
    *,
    ticket: str,
    alias: str | None,
    accept_open: bool,
    accept_map: bool,
    accept_guests: bool,
    may_use_internet: bool,
) -> None:
    """Join a circle with an invitation (TICKET) from one of its members.

    With - as TICKET, the invitation is read from standard input. If the inviting device
    is offline, your request can wait, at a relay or with 'fractality internet on'.
    """
    if ticket == "-":
        ticket = sys.stdin.readline(_MAX_TICKET)
    known = session.client()
    client = Client(known.home, known.port, known.token, _JOIN_SECONDS)
    if may_use_internet or sys.stdin.isatty():
        read_invitation(client, ticket, may_use_internet=may_use_internet)
    content = {
        "ticket": ticket.strip(),
        "alias": alias,
        "accepts_reader": accept_open,
        **({"accepts_map": True} if accept_map else {}),
        **({"accepts_guests": True} if accept_guests else {}),
    }
    try:
        answer = client.call("POST", "/v1/circles/join", content)
    except ProblemError as problem:
        if (option := _ACCEPT_OPTIONS.get(problem.document.get("field", ""))) is None:
            raise
        detail = f"{problem} To accept that, join with {option}."
        raise ProblemError({**problem.document, "detail": detail}) from None
    if session.as_json:
        print_json(answer)
        return
    name = safe_line(answer["name"])
    if "members" not in answer:
        click.echo(
            f"The inviting device is not responding. Your request to join {name} is"
            " queued, and completes automatically when that device is online."
        )
        hint("To check its status: fractality circle list")
        return
    click.echo(f"Joined {name}. You are {_me(answer)} in it.")
    _print_readers(answer)


def _print_readers(document: Document) -> None:
    """Print who can read an open circle, even if the user accepted without a prompt."""
    if document["reader"] is not None:
        address = safe_line(document["reader"]["address"])
        click.echo(
            f"The relay at {address} reads all posts, votes and pseudonyms in it,"
            " and shows them to everybody who knows the circle's id."
        )
        if document["reader"].get("on_map"):
            click.echo(
                "Its name and its topics are on that relay's public collective map."
            )
        if document.get("has_guests"):
            click.echo(f"Its {_GUESTS}.")


@circle.command("list")
@pass_session
def list_circles(session: Session) -> None:
    """List your circles, including former ones."""
    answer = session.client().get("/v1/circles")
    if session.as_json:
        print_json(answer)
        return
    for each in answer["waiting"]:
        click.echo(_waiting(each))
    if not items(answer):
        if not answer["waiting"]:
            text = (
                "You are not in a circle. To create one: fractality circle found NAME"
            )
            click.echo(pasteable(text))
        return
    print_table(CIRCLE_COLUMNS, [circle_row(each) for each in items(answer)])


def _waiting(document: Document) -> str:
    name = safe_line(document["name"])
    if document["refusal"] is None:
        return (
            f"Your request to join {name} is queued until the inviting device is"
            " online."
        )
    return f"Your request to join {name} was refused: {safe_line(document['refusal'])}"


def circle_row(document: Document) -> tuple[str, ...]:
    """Return the cells of `CIRCLE_COLUMNS`."""
    counts = document["counts"]
    return (
        safe_line(document["name"]),
        safe_line(document["id"])[:SHORT_ID],
        safe_line(document["alias"]),
        str(counts["members"]),
        str(counts["contributions"]),
        str(counts["mine"]),
        str(document["links"]),
        circle_state(document),
    )


def circle_state(document: Document) -> str:
    """Return in a few words whether a circle is in sync, or why it is not."""
    if document["state"] != "active":
        return "you left" if document["state"] == "left" else "you were removed"
    if document["cause"]:
        return safe_line(document["cause"])
    if document["counts"]["members"] == 1 and not document["links"]:
        return "no other members"
    if is_by_relay(document):
        return "in sync through a relay"
    if not document["links"]:
        return "not connected"
    return "in sync" if document["in_step"] else "syncing"


def is_by_relay(document: Document) -> bool:
    """Whether no member of a circle is connected, but a relay has all its records."""
    return bool(document["in_step"] and not document["links"])


@circle.command("show")
@click.argument("which", metavar="[CIRCLE]", required=False)
@pass_session
def show(session: Session, which: str | None) -> None:
    """Show the state and the members of CIRCLE."""
    client = session.client()
    answer = client.get(circle_path(chosen_circle(client, which)))
    if session.as_json:
        print_json(answer)
        return
    click.secho(safe_line(answer["name"]), bold=True)
    print_question(answer)
    print_circle(answer)
    aliases = {each["id"]: each["alias"] for each in answer["members"]}
    apart = "through a relay" if is_by_relay(answer) else "not connected"
    click.echo()
    print_table(
        _MEMBER_COLUMNS,
        [_member_row(each, aliases, apart) for each in answer["members"]],
    )


def print_circle(document: Document) -> None:
    counts = document["counts"]
    result = document["result_hash"]
    fields = [
        ("id", safe_line(document["id"])),
        ("you are", safe_line(document["alias"])),
        ("preset", f"{safe_line(document['preset'])}, {_mode(document)}"),
        ("holds", _holdings(counts)),
        ("set", safe_line(document["fingerprint"])[:SHORT_ID]),
        ("result", safe_line(result)[:SHORT_ID] if result else "not computed yet"),
        ("links", str(document["links"])),
        ("state", circle_state(document)),
    ]
    if document["reader"] is not None:
        fields.append(("relay", _reader_state(document["reader"])))
    if document.get("language_warning"):
        fields.append(("language", safe_line(document["language_warning"])))
    if document.get("has_guests"):
        fields.append(("guests", _GUESTS))
    if hidden := counts.get("hidden"):
        fields.append(
            ("hidden", f"{many(hidden, 'post')}, {counts['mine_hidden']} yours")
        )
    if document["fix"]:
        fields.append(("to do", safe_line(document["fix"])))
    print_fields(fields, indent=2)


def _holdings(counts: Document) -> str:
    thoughts = many(counts["contributions"], "post")
    return (
        f"{thoughts} from {many(counts['members'], 'member')}, {counts['mine']} yours"
    )


def _mode(document: Document) -> str:
    reader = document["reader"]
    if reader is None:
        return "no relay can read it"
    return f"the relay at {safe_line(reader['address'])} reads it"


def _reader_state(reader: Document) -> str:
    if reader["cause"]:
        return f"waiting: {safe_line(reader['cause'])}"
    return (
        "up to date" if reader["has_everything"] else "latest changes not confirmed yet"
    )


def _member_row(
    member: Document, aliases: dict[str, str], apart: str
) -> tuple[str, ...]:
    """Return a member's table row; `apart` is the state shown if they are not
    connected.
    """
    inviter = member["inviter"]
    let_in = safe_line(aliases.get(inviter, inviter)) if inviter else "-"
    state = safe_line(member["state"])
    if member["state"] == "member":
        state = "online" if member["online"] or member["is_me"] else apart
    return (
        safe_line(member["alias"]) + (" (you)" if member["is_me"] else ""),
        safe_line(member["id"])[:SHORT_ID],
        safe_line(member["role"]),
        f"{let_in}, verified" if member["vouched"] else let_in,
        str(member["contributions"]),
        state,
    )


@circle.command("anchor", short_help="Store a signed hash of the consensus at a relay.")
@click.argument("which", metavar="[CIRCLE]", required=False)
@click.option(
    "--at",
    "relay",
    metavar="RELAY",
    help="Address and access code of a relay that runs with --open-circles; - reads"
    " them from standard input. Not needed for a public circle.",
)
@pass_session
def anchor(session: Session, *, which: str | None, relay: str | None) -> None:
    """Store a signed, timestamped hash of the current consensus at a relay.

    Anyone who knows the circle's id can later use this anchor to verify the result. The
    relay learns the id, your pseudonym and the number of posts, but no text.
    """
    if relay == "-":
        relay = sys.stdin.readline(_MAX_TICKET).strip()
    client = session.client()
    chosen = client.get(circle_path(chosen_circle(client, which)))
    answer = client.call("POST", circle_path(chosen, "anchors"), {"relay": relay})
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"Anchored the result {safe_line(answer['result_hash'])}.")
    aliases = {each["id"]: each["alias"] for each in chosen["members"]}
    for each in answer["differing"]:
        name = safe_line(aliases.get(each, each))
        click.echo(f"{name} computed a different result from the same records.")


@circle.command("leave", short_help="Leave a circle permanently.")
@click.argument("which", metavar="[CIRCLE]", required=False)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def leave(session: Session, *, which: str | None, yes: bool) -> None:
    """Leave CIRCLE permanently.

    All your posts and votes disappear from the circle. Your notes stay, and so do
    copies that members saved. You can never rejoin. What you decided as an admin stays
    in force, and your posts' titles stay in a guests' round. If you are the only admin,
    the member who joined first becomes admin.
    """
    client = session.client()
    chosen = chosen_circle(client, which)
    name = safe_line(chosen["name"])
    question = f"All your posts and votes will disappear. Leave {name} permanently?"
    if chosen.get("is_only_admin"):
        heir = safe_line(chosen["successor"])
        warning = (
            f"You are the only admin, so {heir} becomes admin."
            " To choose somebody else first: fractality circle make-admin MEMBER"
        )
        click.echo(paragraph(warning), err=True)
    if chosen.get("is_admin") and chosen.get("has_guests"):
        warning = (
            "If guests have a round, your posts' titles stay in it, with their votes."
        )
        click.echo(paragraph(warning), err=True)
    if not yes and not confirm(question):
        click.echo(f"Nothing was changed. You are still in {name}.", err=True)
        click.get_current_context().exit(Exit.FAILED)
    answer = client.call("DELETE", circle_path(chosen))
    if session.as_json:
        print_json(answer)
        return
    click.echo(
        f"You left {name}. Your posts disappear from it; copies that members saved"
        " remain."
    )


@circle.command("remove", short_help="Remove a member permanently.")
@click.argument("member")
@CIRCLE_OPTION
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def remove(session: Session, *, member: str, circle: str | None, yes: bool) -> None:
    """Permanently remove MEMBER (an alias or an id) from a circle.

    All their posts and votes disappear from the circle. What they decided as an admin
    stays in force, and an admin's posts' titles stay in a guests' round.
    """
    client = session.client()
    chosen = chosen_circle(client, circle)
    person = chosen_member(chosen, member)
    name = safe_line(person["alias"])
    question = f"All their posts and votes will disappear. Remove {name} permanently?"
    if not yes and not confirm(question):
        click.echo(f"Nothing was changed. {name} is still a member.", err=True)
        click.get_current_context().exit(Exit.FAILED)
    path = circle_path(chosen, f"members/{person['id']}")
    answer = client.call("DELETE", path)
    if session.as_json:
        print_json(answer)
        return
    click.echo(
        f"Removed {name}. New posts are encrypted with a new key, which {name}"
        f" does not get. What {name} could read before stays readable."
    )


@circle.command("make-admin", short_help="Make a member an admin.")
@click.argument("member")
@CIRCLE_OPTION
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@pass_session
def make_admin(session: Session, *, member: str, circle: str | None, yes: bool) -> None:
    """Make MEMBER (an alias or an id) an admin of a circle, permanently.

    An admin has all rights of the founder, and can remove any other member.
    """
    client = session.client()
    chosen = chosen_circle(client, circle)
    person = chosen_member(chosen, member)
    name = safe_line(person["alias"])
    question = f"An admin can remove anybody, even you. Make {name} one permanently?"
    if not yes and not confirm(question):
        click.echo("Nothing was changed.", err=True)
        click.get_current_context().exit(Exit.FAILED)
    answer = client.call("POST", circle_path(chosen, f"members/{person['id']}/admin"))
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"{name} is an admin now.")


@circle.command("vouch", short_help="Verify that a member is a real person.")
@click.argument("member")
@CIRCLE_OPTION
@pass_session
def vouch(session: Session, *, member: str, circle: str | None) -> None:
    """Verify MEMBER, who then counts as if you had invited them.

    To limit Sybil attacks, at most two people per invitation branch count towards a
    topic. Verifying moves MEMBER out of their inviter's branch.
    """
    client = session.client()
    chosen = chosen_circle(client, circle)
    person = chosen_member(chosen, member)
    path = circle_path(chosen, f"members/{person['id']}/vouch")
    answer = client.call("POST", path)
    if session.as_json:
        print_json(answer)
        return
    click.echo(f"You verified {safe_line(person['alias'])}.")


circle.add_command(moderation.hide)
circle.add_command(moderation.question)
circle.add_command(moderation.unhide)
circle.add_command(guests.export)
circle.add_command(note_posts.my_posts)
circle.add_command(note_posts.post_notes)
circle.add_command(note_posts.withdraw_notes)
circle.add_command(opinions.contributions)
circle.add_command(opinions.quick_round)
circle.add_command(opinions.records)
circle.add_command(opinions.report)
circle.add_command(post_lists.post)
circle.add_command(replies.change_reply)
circle.add_command(replies.read)
circle.add_command(replies.replies)
circle.add_command(replies.reply)
circle.add_command(topics.matches)
circle.add_command(topics.mind_map)
circle.add_command(topics.save)
circle.add_command(topics.topics)


def _me(document: Document) -> str:
    return safe_line(document["alias"])

"""The objects of the GraphQL schema for the report of a circle."""

from typing import Self

import strawberry

from consensus.opinions.report import CircleReport, ReportedTopic, TextResult, VotedText
from consensus.opinions.stances import StanceCount


@strawberry.type(name="Votes")
class VotesObject:
    """The numbers of votes that affirm a text, dissent from it, and pass."""

    affirm: int = strawberry.field(description="Members who affirm this very text.")
    dissent: int = strawberry.field(
        description="Members who dissent from this very text."
    )
    passed: int = strawberry.field(description="Members who passed on this very text.")

    @classmethod
    def of(cls, count: StanceCount) -> Self:
        return cls(affirm=count.affirm, dissent=count.dissent, passed=count.passed)


@strawberry.type(name="VotedText")
class VotedTextObject:
    """A contribution, and the votes on this very text."""

    id: str = strawberry.field(description="As members' devices name it.")
    text: str
    votes: VotesObject
    sides: list[VotesObject] = strawberry.field(
        description="Of the two largest groups."
    )
    divided: bool = strawberry.field(description="One side is for it, one against.")
    by_guest: bool = strawberry.field(description="A guest proposed it.")

    @classmethod
    def of(cls, found: VotedText) -> Self:
        """Return the object for a text of a report."""
        return cls(
            id=found.id,
            text=found.text,
            votes=VotesObject.of(found.votes),
            sides=[*map(VotesObject.of, found.sides)],
            divided=found.divided,
            by_guest=found.by_guest,
        )


@strawberry.type(name="TextResult")
class TextResultObject:
    """A row of the table of all texts."""

    id: str
    text: str
    verdict: str = strawberry.field(
        description="common, rejected, divided, mixed or too_few"
    )
    members: VotesObject
    groups: list[VotesObject] = strawberry.field(description="The largest group first.")

    @classmethod
    def of(cls, found: TextResult) -> Self:
        return cls(
            id=found.id,
            text=found.text,
            verdict=found.verdict.value,
            members=VotesObject.of(found.members),
            groups=[*map(VotesObject.of, found.groups)],
        )


@strawberry.type(name="OpinionGroup")
class OpinionGroupObject:
    """Members who vote alike."""

    people: int = strawberry.field(description="Members in it.")
    distinctive: tuple[str, ...] = strawberry.field(
        description="The ids of the texts that set it apart most."
    )


@strawberry.type(name="Facet")
class FacetObject:
    """A subtopic."""

    label: VotedTextObject
    people: int = strawberry.field(
        description="Authors of its texts, whether or not they agree."
    )
    texts: int = strawberry.field(description="Texts in it.")


@strawberry.type(name="Topic")
class TopicObject:
    """A topic in a report."""

    key: str
    label: VotedTextObject
    people: int = strawberry.field(
        description="Authors of its texts, whether or not they agree."
    )
    texts: int = strawberry.field(description="Texts in it.")
    facets: list[FacetObject]

    @classmethod
    def of(cls, found: ReportedTopic) -> Self:
        """Return the object for a topic of a report."""
        facets = [
            FacetObject(
                label=VotedTextObject.of(x.label), people=x.people, texts=x.texts
            )
            for x in found.facets
        ]
        return cls(
            key=found.key,
            label=VotedTextObject.of(found.label),
            people=found.people,
            texts=found.texts,
            facets=facets,
        )


@strawberry.type(name="Turnout")
class TurnoutObject:
    """The participation counts of a report."""

    authors: int = strawberry.field(description="Members who have published a text.")
    texts: int = strawberry.field(
        description="Texts of members and guests that are not withdrawn or hidden."
    )
    voters: int = strawberry.field(description="Members who have voted on a text.")
    votes: int = strawberry.field(
        description="Members' votes on texts, including passes."
    )
    counted_voters: int = strawberry.field(
        description="Voters with at least 7 votes; at most two of one invitation"
        " branch."
    )
    topics: int = strawberry.field(description="Consensus nodes.")
    sides: tuple[int, ...] = strawberry.field(
        description="Counted voters in the two largest groups; empty without groups."
    )
    hidden: int = strawberry.field(
        description="Texts that a founder has hidden. They and their votes are in no"
        " other count."
    )


@strawberry.type(name="Report")
class ReportObject:
    """The report on a circle's topics and votes."""

    question: str = strawberry.field(description="Empty if no founder has set one.")
    description: str
    basis: str = strawberry.field(
        description="sides; or the plain tally: too_few or no_sides"
    )
    turnout: TurnoutObject
    common: list[VotedTextObject]
    divided: list[VotedTextObject]
    rejected: list[VotedTextObject]
    groups: list[OpinionGroupObject]
    texts: list[TextResultObject] = strawberry.field(
        description="All texts; at most 5,000 of those with too few votes."
    )
    method: int = strawberry.field(
        description="The version of the rules. Only members' votes count, not guests'."
    )
    topics: list[TopicObject]
    hash: str = strawberry.field(
        description="Members' devices with the same records have the same."
    )

    @classmethod
    def of(cls, found: CircleReport) -> Self:
        counts = {x: getattr(found.turnout, x) for x in found.turnout.__struct_fields__}
        return cls(
            question=found.question,
            description=found.description,
            basis=found.basis.value,
            turnout=TurnoutObject(**counts),
            common=[*map(VotedTextObject.of, found.common)],
            divided=[*map(VotedTextObject.of, found.divided)],
            topics=[*map(TopicObject.of, found.topics)],
            rejected=[*map(VotedTextObject.of, found.rejected)],
            groups=[
                OpinionGroupObject(people=x.people, distinctive=x.distinctive)
                for x in found.groups
            ],
            texts=[*map(TextResultObject.of, found.texts)],
            method=found.method,
            hash=found.hash,
        )

"""The objects of the GraphQL schema for the report of a circle."""

from typing import Self

import strawberry

from consensus.opinions.report import CircleReport, ReportedTopic, VotedText
from consensus.opinions.stances import StanceCount


@strawberry.type(name="Votes")
class VotesObject:
    """How many affirm a text, dissent from it, and pass."""

    affirm: int = strawberry.field(description="Members who affirm this very text.")
    dissent: int = strawberry.field(
        description="Members who dissent from this very text."
    )
    passed: int = strawberry.field(description="Members who passed on this very text.")

    @classmethod
    def of(cls, count: StanceCount) -> Self:
        """Return the object for a count."""
        return cls(affirm=count.affirm, dissent=count.dissent, passed=count.passed)


@strawberry.type(name="VotedText")
class VotedTextObject:
    """A contribution, and the votes on this very text."""

    id: str = strawberry.field(description="As members' devices name it.")
    text: str
    votes: VotesObject
    sides: list[VotesObject] = strawberry.field(description="The larger side first.")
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


@strawberry.type(name="Facet")
class FacetObject:
    """One point inside a topic."""

    label: VotedTextObject
    people: int = strawberry.field(
        description="Authors of its texts, whether or not they agree."
    )
    texts: int = strawberry.field(description="Texts in it.")


@strawberry.type(name="Topic")
class TopicObject:
    """A consensus node: what people talk about."""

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
    """How many took part."""

    authors: int = strawberry.field(description="Members who have published a text.")
    texts: int = strawberry.field(
        description="Texts of members and guests that are not withdrawn or hidden."
    )
    voters: int = strawberry.field(description="Members who have voted on a text.")
    votes: int = strawberry.field(description="Votes on texts, including passes.")
    counted_voters: int = strawberry.field(
        description="Voters with at least 7 votes; at most two of one invitation"
        " branch."
    )
    topics: int = strawberry.field(description="Consensus nodes.")
    sides: tuple[int, ...] = strawberry.field(
        description="Counted voters on each side; empty without sides."
    )
    hidden: int = strawberry.field(
        description="Texts that a founder has hidden. They and their votes are in no"
        " other count."
    )


@strawberry.type(name="Report")
class ReportObject:
    """What a circle thinks."""

    question: str = strawberry.field(description="Empty if no founder has set one.")
    description: str
    basis: str = strawberry.field(
        description="sides; or the plain tally: too_few or no_sides"
    )
    turnout: TurnoutObject
    common: list[VotedTextObject]
    divided: list[VotedTextObject]
    topics: list[TopicObject]
    hash: str = strawberry.field(
        description="Members' devices with the same records have the same."
    )

    @classmethod
    def of(cls, found: CircleReport) -> Self:
        """Return the object for a report."""
        counts = {x: getattr(found.turnout, x) for x in found.turnout.__struct_fields__}
        return cls(
            question=found.question,
            description=found.description,
            basis=found.basis.value,
            turnout=TurnoutObject(**counts),
            common=[*map(VotedTextObject.of, found.common)],
            divided=[*map(VotedTextObject.of, found.divided)],
            topics=[*map(TopicObject.of, found.topics)],
            hash=found.hash,
        )

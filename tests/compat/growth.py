"""Finds where an interface has not only grown. Each function yields sentences."""

_LOWER = ("minimum", "exclusiveMinimum", "minLength", "minItems")
_UPPER = ("maximum", "exclusiveMaximum", "maxLength", "maxItems")
_COMPONENTS = "#/components/schemas/"


class Schemas:
    """Compares JSON schemas of two documents.

    What is sent may take more than before. What is answered may have more fields and
    more values of an enumeration, but no other types.
    """

    def __init__(self, old, new, *, is_sent):
        self._documents = old, new
        self._is_sent = is_sent
        self._open = []

    def breaks(self, place, old, new):
        for name in _schema_names(old) - _schema_names(new):
            yield f"{place} no longer refers to {name}"
        olds, news = map(self._choices, self._documents, (old, new), strict=False)
        for each in olds:
            found = [[*self._breaks(place, each, other)] for other in news]
            yield from min(found, key=lambda said: ("type" in "".join(said), len(said)))
        if not self._is_sent and not any(map(_is_anything, olds)):
            for kind in {_type(each) for each in news} - {_type(each) for each in olds}:
                yield f"{place} can be of the type {kind} now"

    def _choices(self, document, schema):
        while "$ref" in schema:
            path, schema = schema["$ref"].split("/")[1:], document
            for name in path:
                schema = schema[name]
        choices = schema.get("anyOf") or schema.get("oneOf")
        if choices is None:
            return [schema]
        return [each for one in choices for each in self._choices(document, one)]

    def _breaks(self, place, old, new):
        if _is_anything(old) or (id(old), id(new)) in self._open:
            return
        if _type(old) != _type(new):
            if not (self._is_sent and _is_anything(new)):
                yield f"{place} has another type"
            return
        self._open.append((id(old), id(new)))
        yield from self._of_values(place, old, new)
        yield from self._of_fields(place, old, new)
        for name in ("items", "additionalProperties"):
            if isinstance(old.get(name), dict) and isinstance(new.get(name), dict):
                yield from self.breaks(f"{place}[]", old[name], new[name])
        self._open.pop()

    def _of_values(self, place, old, new):
        if not self._is_sent:
            return
        if "enum" in new and not all(v in new["enum"] for v in old.get("enum", [...])):
            yield f"{place} takes fewer values"
        if new.get("pattern", old.get("pattern")) != old.get("pattern"):
            yield f"{place} has another pattern"
        for names, sign in ((_LOWER, 1), (_UPPER, -1)):
            for name in set(names) & new.keys():
                if name not in old or sign * new[name] > sign * old[name]:
                    yield f"{place} has a narrower {name}"

    def _of_fields(self, place, old, new):
        fields = new.get("properties", {})
        for name, schema in old.get("properties", {}).items():
            if name not in fields:
                yield f"{place}.{name} is gone"
            else:
                yield from self.breaks(f"{place}.{name}", schema, fields[name])
        before, now = set(old.get("required", ())), set(new.get("required", ()))
        for name in now - before if self._is_sent else (before - now) & fields.keys():
            yield f"{place}.{name} is {'required' if self._is_sent else 'optional'} now"


def _schema_names(schema):
    """Return the OpenAPI components that a schema, or one of its choices, refers to."""
    if schema.get("$ref", "").startswith(_COMPONENTS):
        return {schema["$ref"].removeprefix(_COMPONENTS)}
    choices = schema.get("anyOf") or schema.get("oneOf") or ()
    return {name for each in choices for name in _schema_names(each)}


def _type(schema):
    return str(schema.get("type", "enum" if "enum" in schema else "any"))


def _is_anything(schema):
    return _type(schema) == "any"


def of_openapi(old, new):
    """Also compare operation ids and schema names: generated clients use them."""
    for name in old["components"]["schemas"].keys() - new["components"]["schemas"]:
        yield f"the schema {name} is gone"
    sent, answered = (Schemas(old, new, is_sent=each) for each in (True, False))
    for path, methods in old["paths"].items():
        for method, before in methods.items():
            place, now = (
                f"{method.upper()} {path}",
                new["paths"].get(path, {}).get(method),
            )
            if now is None:
                yield f"{place} is gone"
                continue
            if now["operationId"] != before["operationId"]:
                yield f"{place} no longer has the operation id {before['operationId']}"
            yield from sent.breaks(f"{place} query", _query(before), _query(now))
            bodies = (each.get("requestBody", {}) for each in (before, now))
            yield from _of_content(sent, f"{place} body", *bodies)
            for status, answer in before["responses"].items():
                if status not in now["responses"]:
                    yield f"{place} {status} is gone"
                    continue
                answers = answer, now["responses"][status]
                yield from _of_content(answered, f"{place} {status}", *answers)


def _query(operation):
    """Return the parameters of an operation as the schema of one object."""
    parameters = operation.get("parameters", ())
    return {
        "type": "object",
        "properties": {each["name"]: each["schema"] for each in parameters},
        "required": [each["name"] for each in parameters if each.get("required")],
    }


def _of_content(schemas, place, old, new):
    for kind, content in old.get("content", {}).items():
        if kind not in new.get("content", {}):
            yield f"{place} {kind} is gone"
        else:
            both = content, new["content"][kind]
            yield from schemas.breaks(place, *(e.get("schema", {}) for e in both))


def of_schemas(old, new):
    """Compare schemas by their names, of what programs send."""
    for name, schema in old.items():
        if name not in new:
            yield f"{name} is gone"
        else:
            both = schema, new[name]
            yield from Schemas(*both, is_sent=True).breaks(name, *both)


def of_commands(old, new):
    for name, before in old.items():
        if name not in new:
            yield f"{name} is gone"
            continue
        olds, news = (
            {**dict(enumerate(each["arguments"], 1)), **each["options"]}
            for each in (before, new[name])
        )
        for flag in olds.keys() - news.keys():
            yield f"{name} {flag} is gone"
        for flag, now in news.items():
            if not _takes_as_much(olds.get(flag), now):
                yield f"{name} {flag} takes less"


def _takes_as_much(old, new):
    if old is None:
        return not new["required"]
    return (
        new["required"] <= old["required"]
        and new["repeats"] >= old["repeats"]
        and new["values"] in {old["values"], -1}
        and (not new["choices"] or set() < set(old["choices"]) <= set(new["choices"]))
    )


def of_names(old, new):
    for name, before in old.items():
        if name not in new:
            yield f"{name} is gone"
        elif before is not None and not _is_called_alike(before, new[name]):
            yield f"{name} has other parameters"


def _is_called_alike(old, new):
    if new is None:
        return False
    places = [
        [p["name"] for p in each if p["kind"] != "KEYWORD_ONLY"] for each in (old, new)
    ]
    required = [{p["name"] for p in each if p["required"]} for each in (old, new)]
    return (
        places[1][: len(places[0])] == places[0]
        and {p["name"] for p in old} <= {p["name"] for p in new}
        and required[1] <= required[0]
    )

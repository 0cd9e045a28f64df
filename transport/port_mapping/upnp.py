"""Maps a port by UPnP: the only file that uses async-upnp-client.

Anybody on the network can answer a search, and a description can name any URL. So
requests go only to the address of the router, and answers have a limit.
"""

import asyncio
import logging
from contextlib import suppress
from ipaddress import IPv4Address
from typing import Final
from urllib.parse import urlsplit

from aiohttp import ClientSession
from async_upnp_client.client import UpnpRequester, UpnpService
from async_upnp_client.client_factory import UpnpFactory
from async_upnp_client.const import HttpRequest, HttpResponse
from async_upnp_client.exceptions import UpnpActionError
from async_upnp_client.search import SsdpSearchListener
from async_upnp_client.utils import CaseInsensitiveDict

from transport.addresses import MAX_PORT
from transport.port_mapping.causes import (
    MappedPort,
    MappingError,
    OuterCause,
    why_not_public,
)
from transport.port_mapping.messages import PortRequest
from transport.routers import HomeRouter

MAX_ANSWER_BYTES: Final = 256 * 1024
_GATEWAY: Final = "urn:schemas-upnp-org:device:InternetGatewayDevice:1"
"""Gateways of version 2 answer to this, too."""
_CONNECTIONS: Final = (":service:WANIPConnection:", ":service:WANPPPConnection:")
_SEARCHES: Final = 3
_ASK_SECONDS: Final = 10
_OTHER_PORTS: Final = 8
_PORT_TAKEN, _ONLY_FOR_EVER = 718, 725


class RouterRequester(UpnpRequester):
    """Speaks HTTP with one host, and follows no redirection."""

    def __init__(self, host: IPv4Address) -> None:
        self._host = str(host)

    async def async_http_request(self, http_request: HttpRequest) -> HttpResponse:
        """Return the answer; raises `MappingError` or an error of aiohttp."""
        url = urlsplit(http_request.url)
        if (url.scheme, url.netloc.partition(":")[0]) != ("http", self._host) or (
            "@" in url.netloc
        ):
            raise MappingError(OuterCause.SILENT)
        async with (
            ClientSession(auto_decompress=False) as session,
            session.request(
                http_request.method,
                http_request.url,
                headers=http_request.headers,
                data=http_request.body,
                allow_redirects=False,
                skip_auto_headers=("Accept-Encoding",),
            ) as answer,
        ):
            body = b""
            async for piece in answer.content.iter_any():
                body += piece
                if len(body) > MAX_ANSWER_BYTES:
                    raise MappingError(OuterCause.SILENT)
        return HttpResponse(
            answer.status, answer.headers, body.decode(errors="replace")
        )


class UpnpGateway:
    """The services of a router that can map ports."""

    def __init__(self, router: HomeRouter) -> None:
        # The library would log what strangers sent.
        logging.getLogger("async_upnp_client").setLevel(logging.CRITICAL + 1)
        self._router = router
        self._services: list[UpnpService] = []

    async def ask(self, asked: PortRequest) -> MappedPort:
        """Make, renew or remove a mapping. Raises `MappingError`."""
        if self._services:
            with suppress(MappingError):  # after a restart it listens at another port
                return await self._attempt(asked)
            self._services = []
        return await self._attempt(asked)

    async def _attempt(self, asked: PortRequest) -> MappedPort:
        try:
            async with asyncio.timeout(_ASK_SECONDS):
                self._services = self._services or await self._find_services()
                return await self._carry_out(asked)
        except MappingError:
            raise
        except UpnpActionError:
            raise MappingError(OuterCause.REFUSED) from None
        except Exception:  # noqa: BLE001  # odd XML raises all kinds in the library
            raise MappingError(OuterCause.SILENT) from None

    async def _carry_out(self, asked: PortRequest) -> MappedPort:
        """Add or remove a mapping at the router's first WAN service with a public
        address. Raises `MappingError` if there is none.
        """
        cause = OuterCause.OFFLINE if self._services else OuterCause.SILENT
        for service in self._services:
            ip = await _outer_ip(service)
            if (fault := why_not_public(ip)) is not None:
                cause = cause if fault is OuterCause.OFFLINE else fault
            elif asked.seconds:
                return MappedPort("UPnP", ip, await _add(service, asked), asked.seconds)
            else:
                await service.action("DeletePortMapping").async_call(
                    NewRemoteHost="",
                    NewExternalPort=asked.outer_port,
                    NewProtocol=asked.protocol,
                )
                return MappedPort("UPnP", ip, 0, 0)
        raise MappingError(cause)

    async def _find_services(self) -> list[UpnpService]:
        factory = UpnpFactory(RouterRequester(self._router.ip), non_strict=True)
        device = await factory.async_create_device(await self._search())
        return [
            each
            for each in device.all_services
            if any(name in each.service_type for name in _CONNECTIONS)
        ]

    async def _search(self) -> str:
        """Return the URL at which the router describes itself."""
        found: asyncio.Queue[str] = asyncio.Queue(1)

        def note(answer: CaseInsensitiveDict) -> None:
            if answer.get("_host") == str(self._router.ip) and found.empty():
                found.put_nowait(answer.get("location", ""))

        listener = SsdpSearchListener(
            callback=note,
            source=(str(self._router.client), 0),
            timeout=1,
            search_target=_GATEWAY,
        )
        await listener.async_start()
        try:
            for _ in range(_SEARCHES):
                listener.async_search()
                with suppress(TimeoutError):
                    return await asyncio.wait_for(found.get(), 1)
        finally:
            listener.async_stop()
        raise MappingError(OuterCause.SILENT)


async def _outer_ip(service: UpnpService) -> IPv4Address:
    """Return the external IP address of a WAN service; 0.0.0.0 if it has none."""
    try:
        answer = await service.action("GetExternalIPAddress").async_call()
        return IPv4Address(answer.get("NewExternalIPAddress"))
    except UpnpActionError, ValueError:
        return IPv4Address(0)


async def _add(service: UpnpService, asked: PortRequest) -> int:
    """Map the preferred outer port or one of the next; return the mapped port."""
    port, seconds = asked.outer_port, asked.seconds
    for _ in range(_OTHER_PORTS):
        try:
            await service.action("AddPortMapping").async_call(
                NewRemoteHost="",
                NewExternalPort=port,
                NewProtocol=asked.protocol,
                NewInternalPort=asked.port,
                NewInternalClient=str(asked.client),
                NewEnabled=True,
                NewPortMappingDescription="Fractality",
                NewLeaseDuration=seconds,
            )
        except UpnpActionError as error:
            if error.error_code == _ONLY_FOR_EVER:
                seconds = 0
            elif error.error_code == _PORT_TAKEN and port < MAX_PORT:
                port += 1
            else:
                raise
        else:
            return port
    raise MappingError(OuterCause.REFUSED)

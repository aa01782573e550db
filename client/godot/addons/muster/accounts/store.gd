extends RefCounted
## The documents and balances of the account.

## Has all balances. Quick changes may share a signal, and a signal may repeat the balances.
signal balances_changed(amounts: Dictionary[String, int])

## The expected version of a document that must not exist yet.
const ABSENT := 0
## The expected version that always fits.
const ANY_VERSION := -1

const _AccountWatch := preload("account_watch.gd")
const _Pages := preload("pages.gd")
const _Session := preload("../session/session.gd")
const _PART_BYTES := 4096

var _session: _Session
var _watch: _AccountWatch


func _init(session: _Session) -> void:
	_session = session
	_watch = _AccountWatch.new(session, true, _show_balances)


## Gives a dictionary with the amount of each asset.
func balances() -> MusterResult:
	return await _Pages.balances("ReadBalances", {}, _session)


## Emits [signal balances_changed] now, after each change, and after each login and reconnect.
func watch_balances(is_on := true) -> void:
	_watch.switch(is_on)


## Gives version and bytes of a document, or null. [param owner] is another account, for a public collection.
func read(collection: String, name: String, owner := 0) -> MusterResult:
	return await _Pages.document("ReadDocument", {collection = collection, name = name, owner = owner}, _session)


## Gives an array with name, version and total_bytes of each document.
func list(collection: String) -> MusterResult:
	return await _Pages.documents("ListDocuments", {collection = collection}, _session)


## Gives the new version. A write is applied once, and waits while the store is away.
func write(collection: String, name: String, bytes: PackedByteArray, expected_version := ANY_VERSION) -> MusterResult:
	var head := {collection = collection, name = name, expected_version = expected_version, total_bytes = bytes.size()}
	var parts := []
	for start in range(0, maxi(1, bytes.size()), _PART_BYTES):
		parts.append(head.merged({start = start, part = bytes.slice(start, start + _PART_BYTES)}))
	return (await _session.request_parts("WriteDocument", parts))._field("version")


## Deletes a document, by the rules of [method write].
func delete(collection: String, name: String, expected_version := ANY_VERSION) -> MusterResult:
	var document := {collection = collection, name = name, expected_version = expected_version}
	return await _session.command("DeleteDocument", document)


## Gives the floats mean, deviation, volatility and games; or null before the first rated match in the queue.
func rating(queue: String, owner := 0) -> MusterResult:
	var document := await read("ratings", queue, owner)
	return MusterResult.new(document.value.bytes.get_string_from_utf8())._parsed() if document.value else document


func _show_balances() -> MusterResult:
	var result := await balances()
	if not result.error:
		_session.loop.emit(balances_changed, [result.value])
	return result

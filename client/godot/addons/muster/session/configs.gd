extends RefCounted
# The balance data that the game has got last. Calls name it, and the game learns of newer data.

const Session := preload("session.gd")
const Shape := preload("../typed/shape.gd")
const Versions := preload("versions.gd")

const ENTRIES_BYTES_MAX := 4096

var _session: Session
var _versions: Versions
var _changed: Signal
var _shown: Dictionary[String, Dictionary] = {}
var _is_due := false
var _is_checking := false


func _init(session: Session, versions: Versions, changed: Signal) -> void:
	_session = session
	_versions = versions
	_changed = changed
	session.received.connect(_on_message)
	session.second_passed.connect(_check)


# Returns the field configs of CallService.
func entries() -> String:
	var all := ""
	for name in _shown:
		all += "%s=%d;" % [name, _shown[name].hash]
	return all.left(ENTRIES_BYTES_MAX)


func hand_out(game: Variant, name: String) -> MusterResult:
	var file := await _read(game, name)
	if not file.error and file.value != _shown.get(name, {}).get("text"):
		_shown[name] = {game = game, text = file.value, hash = Shape.hash_of(file.value)}
	return file


func _read(game: Variant, name: String) -> MusterResult:
	var version := await _versions.version_of(game)
	if version.error:
		return version
	var file := await _versions.read(version.value, "config/" + name)
	if file._has("VERSION_UNKNOWN"):
		file.error.message = "The game has no public balance data with the name " + name
	return file


func _on_message(message: String, fields: Dictionary) -> void:
	if message in ["Welcome", "VersionReplaced"] or message == "CallRefused" and fields.code == "CONFIG_CHANGED":
		_is_due = _is_due or message != "Welcome" or not _shown.is_empty()


func _check() -> void:
	if not _is_due or _is_checking or not _changed.has_connections():
		return
	_is_due = false
	_is_checking = true
	for name: String in _shown.keys():
		var file := await _read(_shown[name].game, name)
		if file.error:
			_is_due = _is_due or not file._has("VERSION_UNKNOWN")
		elif file.value != _shown[name].text:
			_session.loop.emit(_changed, [name])
	_is_checking = false

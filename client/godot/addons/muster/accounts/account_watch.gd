extends RefCounted
# Reads whenever the account may have changed. One read runs at a time, so no older result follows a newer.

const Session := preload("../session/session.gd")
const RETRY_SECONDS := 3

var _session: Session
var _follows_game: bool
var _read_once: Callable
var _is_on := false
var _is_due := false
var _is_reading := false
var _retry_seconds := 0


func _init(session: Session, follows_game: bool, read_once: Callable) -> void:
	_session = session
	_follows_game = follows_game
	_read_once = read_once
	session.received.connect(_on_message)
	session.second_passed.connect(_on_second)


func switch(is_on: bool) -> void:
	_is_on = is_on
	_read()


func _on_message(message: String, fields: Dictionary) -> void:
	if message == "Welcome" or message == "BalancesChanged" and (_follows_game or not fields.is_of_game):
		_read()


func _on_second() -> void:
	_retry_seconds -= 1
	if _retry_seconds == 0:
		_read()


func _read() -> void:
	_is_due = true
	while _is_on and _is_due and not _is_reading and _session.account_id() != 0:
		_is_due = false
		_is_reading = true
		var result: MusterResult = await _read_once.call()
		_is_reading = false
		_retry_seconds = RETRY_SECONDS if result.error else 0

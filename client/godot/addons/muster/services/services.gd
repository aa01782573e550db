extends RefCounted
## Calls of the game's services, and the notices that they send. The generated services.gd has both with their types.

## Has type, value (parsed JSON), time_ms, and as sender the account of the call, or 0. A notice counts as handled once
## a listener has got it.
signal notice_received(notice: Dictionary)

const Stub := preload("stub.gd")
const _AccountWatch := preload("../accounts/account_watch.gd")
const _Configs := preload("../session/configs.gd")
const _Session := preload("../session/session.gd")

var _session: _Session
var _configs: _Configs
var _watch: _AccountWatch
# By account, the last handled notice that the store may not have marked yet.
var _handled: Dictionary[int, int] = {}


func _init(session: _Session, configs: _Configs) -> void:
	_session = session
	_configs = configs
	_watch = _AccountWatch.new(session, false, _show_notices)


## Gives the result of a method such as "shop.buy" as parsed JSON, whose numbers are floats. Calls run in their order,
## each once, also across lost connections. A method's own refusal is CALL_DECLINED, with its code as the message.
func invoke(method: String, arguments := {}) -> MusterResult:
	var values := {method = method, takes_parts = true, arguments = Stub._json_of(arguments), configs = _configs.entries()}
	return (await _session.request("CallService", values))._field("result")._parsed()


## Emits [signal notice_received] for each notice, the oldest first: those from the time offline, and each new one.
func watch_notices(is_on := true) -> void:
	_watch.switch(is_on)


func _show_notices() -> MusterResult:
	var account := _session.account_id()
	while account == _session.account_id():
		var page := await _session.request("ReadNotices", {handled = _handled.get(account, 0)})
		if page.error:
			return page
		_handled.erase(account)
		for it: Dictionary in page.value.notices:
			if notice_received.has_connections():
				_handled[account] = it.number
				var value: Variant = JSON.parse_string(it.contents)
				notice_received.emit({type = it.name, value = value, sender = it.sender, time_ms = it.time_ms})
		if not _handled.has(account):
			break
	return MusterResult.new()

extends VBoxContainer
## The player's things, the daily reward, the shop and gifts, by the service of the project.

signal told(text: String)

const Game := preload("generated/my-game.gd")
const Services := preload("generated/services.gd")

## The sentences for the codes that a player can cause.
const SENTENCES := {
	ALREADY_CLAIMED = "Come back tomorrow.",
	BALANCE_TOO_LOW = "You do not have enough for that.",
	CONFIG_CHANGED = "The prices have changed. Have another look.",
	RECEIVER_UNKNOWN = "Type the name of another player.",
}

var _service := Services.MMetaService.new(Muster)


func _ready() -> void:
	%Daily.pressed.connect(_claim)
	Muster.config_changed.connect(_show_prices.unbind(1))
	Muster.store.balances_changed.connect(_show_things)
	Muster.store.watch_balances()
	Muster.services.notice_received.connect(_on_notice)
	Muster.services.watch_notices()


func open() -> void:
	if await _show_prices():
		show()


## A call is refused if the prices have changed since this read.
func _show_prices() -> bool:
	var prices := await Muster.config(Game, "prices")
	if prices.error:
		told.emit(prices.error.message)
		return false
	for button in %Items.get_children():
		button.queue_free()
	for item: String in prices.value.items:
		_add_button("Buy %s for %d" % [item, prices.value.items[item]], _buy.bind(item))
		_add_button("Give", _give.bind(item))
	return true


func _add_button(text: String, action: Callable) -> void:
	var button := Button.new()
	button.text = text
	button.focus_mode = Control.FOCUS_NONE
	button.size_flags_horizontal = Control.SIZE_EXPAND_FILL
	button.pressed.connect(action)
	%Items.add_child(button)


func _claim() -> void:
	var coins := await _service.claim_daily()
	_report(coins, "You get %s coins." % [coins.value])


func _buy(item: String) -> void:
	_report(await _service.buy(item), "You have bought a %s." % item)


func _give(item: String) -> void:
	%Friend.release_focus()
	var friend := await Muster.profiles.find(%Friend.text)
	_report(await _service.give(friend.value.account_id if friend.value else 0, item), "You have given a %s." % item)


func _report(result: MusterResult, success: String) -> void:
	var error := result.error
	told.emit(SENTENCES.get(error.code, SENTENCES.get(error.message, error.message)) if error else success)


func _show_things(amounts: Dictionary[String, int]) -> void:
	var things := PackedStringArray()
	for asset in amounts:
		things.append("%d %s" % [amounts[asset], asset])
	%Things.text = "You have %s." % (", ".join(things) if things else "nothing")


func _on_notice(notice: Dictionary) -> void:
	var gift := Services.read(notice) as Services.MGift
	if gift:
		var senders := await Muster.profiles.read([notice.sender])
		told.emit("%s has given you a %s." % [senders.value[0].name if senders.value else "Somebody", gift.item])

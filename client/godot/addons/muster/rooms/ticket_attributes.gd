# Encodes what the rules of a queue, and the game, know of a player.

const Decoder := preload("../protocol/decoder.gd")
const Encoder := preload("../protocol/encoder.gd")
const Options := preload("options.gd")

const BYTES_MAX := 896
const ATTRIBUTES_MAX := 32
# Further regions are left out of a ticket.
const REGIONS_MAX := 8
# The offset of the first attribute. Their number precedes it, and the join data follows them.
const ENTRIES_AT := 12
const UUID := r"(?i)^([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{32})\z"
const UUID_MARK := 0xF8
const UPPER_CASE := 1
const WITHOUT_DASHES := 2


# UUIDs are packed only if the plain form is too long.
static func encode(options: Dictionary, is_packed := false) -> MusterResult:
	var refusal := Options.refusal_of(options, ["attributes", "latencies", "blocked", "join_data"])
	if refusal:
		return refusal
	var all := []
	for name: Variant in options.get("attributes", {}):
		all.append(_attribute_of(options.attributes[name], is_packed).merged({name = name}))
	if options.get("latencies"):
		all.append({kind = "LATENCIES"}.merged(_attribute_of(options.latencies, is_packed)))
	if options.get("blocked"):
		all.append({kind = "BLOCKED_PLAYERS"}.merged(_attribute_of(options.blocked, is_packed)))
	var encoded := Encoder.new("TicketAttributes", {attributes = all}.merged(options))
	if encoded.fault:
		return MusterResult._refused("VALUE_INVALID", encoded.fault)
	if encoded.frame.size() <= BYTES_MAX:
		return MusterResult.new(encoded.frame)
	if is_packed:
		return MusterResult._refused("VALUE_INVALID", "A ticket is limited to %d bytes" % BYTES_MAX)
	return encode(options, true)


# Adds as many of the first latencies as fit, unless there are some. Decoding spoils packed UUIDs, so bytes move.
static func with_latencies(frame: PackedByteArray, latencies: Dictionary) -> PackedByteArray:
	var kinds := Decoder.column_of(Decoder.new(frame).fields.attributes, "kind") if latencies else []
	if kinds.size() == ATTRIBUTES_MAX or "LATENCIES" in kinds:
		return frame
	var values: Array = _attribute_of(latencies, false).values.slice(0, REGIONS_MAX)
	while values:
		var head := Encoder.new("TicketAttributes", {attributes = [{kind = "LATENCIES", values = values}]}).frame
		var all := head.slice(0, -2) + frame.slice(ENTRIES_AT)
		all[ENTRIES_AT - 2] += kinds.size()
		if all.size() <= BYTES_MAX:
			return all
		values.pop_back()
	return frame


static func _attribute_of(value: Variant, is_packed: bool) -> Dictionary:
	if value is Dictionary:
		var numbers := []
		for key: Variant in value:
			numbers.append({text = key, number = value[key]})
		return {kind = "STRING_NUMBER_MAP", values = numbers}
	if value is Array or value is PackedStringArray:
		var texts := Array(value).map(str)
		if is_packed:
			return {kind = "PACKED_STRING_LIST", values = Encoder.group_of("text", _packed(texts))}
		return {kind = "STRING_LIST", values = Encoder.group_of("text", texts)}
	if Encoder.is_text(value):
		return {kind = "STRING", values = [{text = value}]}
	return {kind = "NUMBER", values = [{number = value}]}


# UUIDs that follow each other in one spelling share a value: a byte for the spelling, and 16 bytes for each.
static func _packed(texts: Array) -> Array:
	var uuid := RegEx.create_from_string(UUID)
	var values := []
	for text: String in texts:
		if not uuid.search(text) or text != text.to_lower() and text != text.to_upper():
			values.append(text)
			continue
		var mark := UUID_MARK | (0 if text == text.to_lower() else UPPER_CASE) | (0 if "-" in text else WITHOUT_DASHES)
		if values.is_empty() or values[-1] is String or values[-1][0] != mark:
			values.append(PackedByteArray([mark]))
		values[-1] += text.replace("-", "").hex_decode()
	return values

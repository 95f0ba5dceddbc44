#pragma once

#include "engine/core/bytes.h"

#include <boost/json/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Reads the JSON of etcd's gRPC gateway. The gateway omits zero and empty values, writes large
/// numbers as strings, and encodes bytes in base64. All input is untrusted.
namespace lightcone::real::systems::etcd {

/// Returns a JSON null if the text is not JSON.
boost::json::value parseJsonOrNull(std::string_view);

/// Returns an object's member, or a JSON null if the member is missing.
const boost::json::value& jsonAt(const boost::json::value&, std::string_view name);

/// These accessors return an empty value, 0 or false if the JSON value has another type.
const boost::json::array& jsonList(const boost::json::value&);
std::string_view jsonString(const boost::json::value&);
std::uint64_t jsonNumber(const boost::json::value&);
bool jsonFlag(const boost::json::value&);

/// Returns the error in a response whose HTTP status is not 200, as one short line.
std::string gatewayErrorText(unsigned status, std::string_view body);

std::string toBase64(BytesView);
std::optional<Bytes> fromBase64(std::string_view);

} // namespace lightcone::real::systems::etcd

#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/wire/address.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Without TLS, a token in the Hello distinguishes an operator from the machine's other users.
namespace lightcone::real::cluster {

class Listener;

/// Returns a new secret, as hexadecimal digits.
Result<std::string> randomToken();

/// Reads a token, without the white space at its end.
Result<std::string> readTokenFile(const std::string& path);

/// Compares in constant time, so that the timing does not reveal the token. Nothing matches an
/// empty `expected`.
bool matchesToken(std::string_view given, std::string_view expected);

/// The token that a node writes to its data directory at each boot: a secret, followed by the
/// addresses on which the node listens. Only the node's user may read the file.
struct GeneratedToken
{
    std::string text{};
    std::string file{}; ///< an absolute path
};

Result<GeneratedToken> generateToken(Filesystem&, const std::string& directory,
                                     const std::vector<Address>& listening);

/// Generates a token, and makes both ports accept it. `control` may be nullptr. A failure is only
/// logged, because a node needs the token for nothing but operators' requests.
void publishToken(Filesystem&, const std::string& directory, Listener& peer, Listener* control,
                  const Log&);

/// Returns the token in `file` if a node that listens on `address` has generated it. The process at
/// that address has named the file and is not trusted, so it must get neither another node's token
/// nor the content of any other file.
std::optional<std::string> generatedTokenFor(const Address& address, const std::string& file);

} // namespace lightcone::real::cluster

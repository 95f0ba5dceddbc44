#include "engine/real/cluster/transport/operator_token.h"

#include "engine/real/cluster/transport/transport.h"

#include <array>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <openssl/crypto.h>
#include <openssl/rand.h>
#include <utility>

namespace lightcone::real::cluster {

namespace {

constexpr std::size_t longestToken = 256;
constexpr const char* generatedTokenName = "operator-token";

} // namespace

Result<std::string> randomToken()
{
    std::array<unsigned char, 24> bytes{};
    if (RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) != 1) {
        return fail("the system has no random bytes for a token");
    }
    return {boost::system::in_place_value, fmt::format("{:02x}", fmt::join(bytes, ""))};
}

Result<std::string> readTokenFile(const std::string& path)
{
    std::ifstream in(path, std::ios::binary);
    std::string token(longestToken + 1, '\0');
    if (in) {
        in.read(token.data(), static_cast<std::streamsize>(token.size()));
        token.resize(static_cast<std::size_t>(in.gcount()));
    }
    if (!in && !in.eof()) {
        return Error{"cannot read the token", path};
    }
    const auto end = token.find_last_not_of(" \t\r\n");
    token.resize(end == std::string::npos ? 0 : end + 1);
    if (token.empty() || token.size() > longestToken) {
        return Error{"expected a token of 1 to 256 bytes", path};
    }
    return {boost::system::in_place_value, std::move(token)};
}

bool matchesToken(std::string_view given, std::string_view expected)
{
    return !expected.empty() && given.size() == expected.size()
        && CRYPTO_memcmp(given.data(), expected.data(), given.size()) == 0;
}

Result<GeneratedToken> generateToken(Filesystem& files, const std::string& directory,
                                     const std::vector<Address>& listening)
{
    const auto secret = randomToken();
    if (!secret) {
        return secret.error();
    }
    std::error_code ignored;
    GeneratedToken token{*secret,
                         std::filesystem::absolute(directory, ignored) / generatedTokenName};
    for (const auto& address : listening) {
        token.text += " " + address.text();
    }
    const auto written = replaceFile(files, directory, generatedTokenName, token.text + "\n");
    if (!written) {
        return written.error();
    }
    return token;
}

void publishToken(Filesystem& files, const std::string& directory, Listener& peer,
                  Listener* control, const Log& log)
{
    auto addresses = peer.addresses();
    if (control != nullptr) {
        addresses.append_range(control->addresses());
    }
    const auto token = generateToken(files, directory, addresses);
    if (!token) {
        log(LogLevel::Error, "cannot write the operator's token", {{"why", token.error().text()}});
        return;
    }
    peer.acceptToken(*token);
    if (control != nullptr) {
        control->acceptToken(*token);
    }
}

std::optional<std::string> generatedTokenFor(const Address& address, const std::string& file)
{
    // Resolve links first, because a link with the right name can lead to any file.
    std::error_code ignored;
    const auto path = std::filesystem::canonical(file, ignored);
    if (!isLoopback(address) || path.filename() != generatedTokenName
        || !std::filesystem::is_regular_file(path, ignored)) {
        return std::nullopt;
    }
    const auto token = readTokenFile(path);
    return token && (*token + " ").contains(" " + address.text() + " ") ? std::optional(*token)
                                                                        : std::nullopt;
}

} // namespace lightcone::real::cluster

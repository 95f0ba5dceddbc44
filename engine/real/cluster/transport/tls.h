#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/wire/connection.h"

#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream_base.hpp>
#include <boost/system/error_code.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// Mutual TLS 1.3. Each cluster has its own certificate authority. A certificate contains a name
/// (CN), a role (OU: peer, client, observer or operator) and a cluster (O). Host names and
/// addresses are not checked: whoever holds a node's key is that node.
namespace lightcone::real::cluster {

/// The paths of the PEM files.
struct TlsFiles
{
    std::string authority; ///< the cluster's CA certificate
    std::string certificate; ///< this party's certificate
    std::string key; ///< the private key of `certificate`
    /// The passphrase of an encrypted key. If it is not set, OpenSSL prompts on the terminal.
    std::optional<std::string> passphrase{};

    [[nodiscard]] bool isConfigured() const { return !authority.empty(); }
};

/// The configuration for TLS handshakes, shared by all connections.
struct TlsContext
{
    boost::asio::ssl::context context;
    Role role = Role::Peer; ///< from this party's certificate
    std::string name; ///< from this party's certificate
    std::string cluster; ///< from this party's certificate
    std::string clusterId{}; ///< from this party's certificate; empty if it has none
    std::vector<std::string> authorities{}; ///< fingerprints of the authorities' keys
    /// The earliest expiry in the certificate chain, in seconds since the Unix epoch.
    std::int64_t expires = 0;
};
using TlsPtr = std::shared_ptr<TlsContext>;

/// Reads and validates the files. The certificate must match the key, be signed by the authority,
/// not have expired, and name a role.
Result<TlsPtr> openTls(const TlsFiles&);

/// Returns true if the key file is encrypted and this passphrase does not decrypt it.
bool isKeyLocked(const std::string& keyFile, const std::string& passphrase = {});

/// Returns a warning if the certificate expires within 30 days, and otherwise an empty string.
std::string expiryWarning(const TlsContext&);

/// The identity in the other side's certificate. Call peerIdentityOf() after the handshake.
struct CertifiedIdentity
{
    Role role = Role::Observer;
    std::string name;
    std::string cluster;
    std::string clusterId{}; ///< empty if the certificate has none
};
Result<CertifiedIdentity> peerIdentityOf(SSL*);

/// Returns true if the other side's certificate names a different cluster than ours.
bool isFromOtherCluster(const CertifiedIdentity&, const TlsContext&);

/// Returns one sentence about the other side that explains why the handshake failed.
std::string whyHandshakeFailed(const boost::system::error_code&, SSL*);

/// If the other side's TLS alert caused this socket error, returns the alert's reason as a
/// sentence. Otherwise returns an empty string.
std::string whyRefusedByTls(const boost::system::error_code&);

} // namespace lightcone::real::cluster

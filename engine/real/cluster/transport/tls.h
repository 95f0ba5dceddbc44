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

/// TLS 1.3 with certificates on both sides. Each cluster has its own authority. A certificate gives
/// a name (CN), a role (OU: peer, client, observer or operator) and a cluster (O). Host names and
/// addresses are not checked: the holder of the key is the node.
namespace lightcone::real::cluster {

/// Files in PEM.
struct TlsFiles
{
    std::string authority; ///< the certificate of the cluster's authority
    std::string certificate; ///< the own certificate
    std::string key; ///< its key
    /// For an encrypted key. Without one, OpenSSL asks on the terminal.
    std::optional<std::string> passphrase{};

    [[nodiscard]] bool isConfigured() const { return !authority.empty(); }
};

/// The configuration for TLS handshakes, shared by all connections.
struct TlsContext
{
    boost::asio::ssl::context context;
    Role role = Role::Peer; ///< of the own certificate
    std::string name; ///< of the own certificate
    std::string cluster; ///< of the own certificate
    std::string clusterId{}; ///< of the own certificate; empty: it names none
    std::vector<std::string> authorities{}; ///< fingerprints of the authorities' keys
    std::int64_t expires = 0; ///< the earliest end in its chain, in seconds since the Unix epoch
};
using TlsPtr = std::shared_ptr<TlsContext>;

/// Reads the files and checks them: the key must fit the certificate, the authority must have
/// signed it, it must not have expired, and it must name a role.
Result<TlsPtr> openTls(const TlsFiles&);

/// Whether the key file is encrypted and this passphrase does not open it.
bool isKeyLocked(const std::string& keyFile, const std::string& passphrase = {});

/// Returns a warning from 30 days before the certificate expires, and an empty text before that.
std::string expiryWarning(const TlsContext&);

/// The identity in the other side's certificate. Call peerIdentityOf() after the handshake.
struct CertifiedIdentity
{
    Role role = Role::Observer;
    std::string name;
    std::string cluster;
    std::string clusterId{}; ///< empty: it names none
};
Result<CertifiedIdentity> peerIdentityOf(SSL*);

/// Whether the other side's certificate names another cluster than ours.
bool isFromOtherCluster(const CertifiedIdentity&, const TlsContext&);

/// Why a handshake failed, in one sentence about the other side.
std::string whyHandshakeFailed(const boost::system::error_code&, SSL*);

/// If a socket error was caused by the other side's TLS alert: its reason as a sentence; otherwise
/// empty.
std::string whyRefusedByTls(const boost::system::error_code&);

} // namespace lightcone::real::cluster

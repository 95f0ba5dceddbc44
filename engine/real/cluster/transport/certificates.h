#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/wire/connection.h"

#include <chrono>
#include <string>
#include <vector>

/// A private certificate authority for one cluster, and the certificates that it issues.
namespace lightcone::real::cluster {

/// A certificate and its key, both PEM.
struct Credentials
{
    std::string certificate;
    std::string key;
};

/// The validity period of a certificate, relative to now.
struct Validity
{
    std::chrono::seconds from = -std::chrono::hours(1); ///< backdated, because clocks differ
    std::chrono::seconds until = std::chrono::hours(24 * 365 * 3);
};

/// Creates a certificate authority: a P-256 key and a self-signed certificate.
Result<Credentials> makeAuthority(const std::string& cluster, const Validity& = {});

/// Who a certificate is issued to.
struct CertificateSubject
{
    std::string name; ///< "n1"
    Role role = Role::Peer;
    std::string cluster;
    std::vector<std::string> hosts{}; ///< host names and addresses, for other tools; Lightcone does
                                      ///< not check them
    std::string clusterId{}; ///< becomes the subject's serialNumber; may be empty
};
Result<Credentials> issueCertificate(const Credentials& authority, const CertificateSubject&,
                                     const Validity& = {});

/// Signs a certificate again with a new validity period. The key, subject and extensions are
/// unchanged, so the old and the new certificate work side by side. Fails if another authority
/// issued the old certificate.
Result<Credentials> renewCertificate(const Credentials& authority, const Credentials& old,
                                     const Validity& = {});

} // namespace lightcone::real::cluster

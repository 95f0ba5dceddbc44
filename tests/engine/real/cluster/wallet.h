#pragma once

#include "engine/real/cluster/transport/certificates.h"
#include "engine/real/cluster/transport/tls.h"
#include "tests/engine/real/cluster/loopback.h"

#include <fstream>

namespace lightcone::real::cluster::testing {

/// Credentials in files, as nodes get them.
class Wallet
{
public:
    Wallet() { authority = makeAuthority("test").value(); }

    TlsFiles files(const CertificateSubject& certificateSubject, const Validity& validity = {},
                   const Credentials* by = nullptr)
    {
        const auto credentials =
            issueCertificate(by == nullptr ? authority : *by, certificateSubject, validity);
        const auto base = directory.path / std::to_string(++m_count);
        const auto write = [&](const char* end, const std::string& text) {
            const auto path = base.string() + end;
            std::ofstream(path) << text;
            return path;
        };
        return {write("-authority.pem", authority.certificate),
                write("-certificate.pem", credentials->certificate),
                write("-key.pem", credentials->key)};
    }

    /// Without the checks that would prevent this test.
    TlsPtr unchecked(const TlsFiles& files)
    {
        namespace ssl = boost::asio::ssl;
        auto tls = std::make_shared<TlsContext>(
            TlsContext{ssl::context(ssl::context::tls), {}, {}, "test"});
        tls->context.load_verify_file(files.authority);
        tls->context.use_certificate_chain_file(files.certificate);
        tls->context.use_private_key_file(files.key, ssl::context::pem);
        tls->context.set_verify_mode(ssl::verify_peer);
        return tls;
    }

    TemporaryDirectory directory;
    Credentials authority;

private:
    int m_count = 0;
};

} // namespace lightcone::real::cluster::testing

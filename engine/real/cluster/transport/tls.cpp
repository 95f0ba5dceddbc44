#include "engine/real/cluster/transport/tls.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/transport/openssl.h"

#include <boost/asio/error.hpp>
#include <boost/asio/ssl/error.hpp>

#include <algorithm>
#include <array>
#include <ctime>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <limits>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/sslerr.h>

namespace lightcone::real::cluster {

namespace openssl {

std::string lastError()
{
    const auto code = ERR_peek_last_error();
    ERR_clear_error();
    const char* reason = code == 0 ? nullptr : ERR_reason_error_string(code);
    return reason == nullptr ? "OpenSSL gives no reason" : reason;
}

std::string subjectField(const X509* certificate, int nid)
{
    auto* name = X509_get_subject_name(certificate);
    const int place = X509_NAME_get_index_by_NID(name, nid, -1);
    if (place < 0) {
        return {};
    }
    unsigned char* text = nullptr;
    const int size =
        ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, place)));
    if (size < 0) {
        return {};
    }
    std::string out(reinterpret_cast<const char*>(text), static_cast<std::size_t>(size));
    OPENSSL_free(text);
    return out;
}

} // namespace openssl

namespace {

namespace ssl = boost::asio::ssl;
using namespace openssl;

Result<CertifiedIdentity> certified(const X509* certificate)
{
    const auto unit = subjectField(certificate, NID_organizationalUnitName);
    CertifiedIdentity out{Role::Observer, subjectField(certificate, NID_commonName),
                          subjectField(certificate, NID_organizationName),
                          subjectField(certificate, NID_serialNumber)};
    for (const auto role : {Role::Peer, Role::Client, Role::Observer, Role::Operator}) {
        if (describe::nameOf(role) == unit) {
            out.role = role;
            return out;
        }
    }
    return fail(
        "the certificate of '" + out.name
        + "' has no valid role: expected OU to be peer, client, observer or operator, found '"
        + unit + "'");
}

Error inFile(std::string message, const std::string& file)
{
    auto error = fail(std::move(message));
    error.file = file;
    return error;
}

/// Checks that the file is readable, because OpenSSL's error for a missing file does not name the
/// file.
Result<void> readable(const std::string& file, std::string_view what)
{
    if (file.empty()) {
        return fail("TLS needs " + std::string(what)
                    + ": set authority, certificate and key together");
    }
    if (!std::ifstream(file)) {
        return inFile("cannot read " + std::string(what), file);
    }
    return {};
}

Result<void> load(TlsContext& tls, const TlsFiles& files)
{
    boost::system::error_code error;
    tls.context.load_verify_file(files.authority, error);
    if (error) {
        ERR_clear_error();
        return inFile("expected a CA certificate in PEM: " + error.message(), files.authority);
    }
    tls.context.use_certificate_chain_file(files.certificate, error);
    if (error) {
        ERR_clear_error();
        return inFile("expected a certificate in PEM: " + error.message(), files.certificate);
    }
    if (files.passphrase) {
        tls.context.set_password_callback(
            [text = *files.passphrase](std::size_t, ssl::context::password_purpose) {
                return text;
            });
    }
    tls.context.use_private_key_file(files.key, ssl::context::pem, error);
    if (error) {
        ERR_clear_error();
        const bool mismatch =
            ERR_GET_REASON(static_cast<unsigned long>(error.value())) == X509_R_KEY_VALUES_MISMATCH;
        if (!mismatch && isKeyLocked(files.key)) {
            return inFile("the key is encrypted, and its passphrase was wrong or not given",
                          files.key);
        }
        return inFile(mismatch ? "the key does not belong to the certificate"
                               : "expected a private key in PEM: " + error.message(),
                      files.key);
    }
    return {};
}

/// Returns the SHA-256 fingerprint of each CA's public key in the file. The key identifies a CA,
/// because it stays the same when the certificate is renewed.
std::vector<std::string> authoritiesIn(const std::string& file)
{
    std::vector<std::string> out;
    const BioPtr bio(BIO_new_file(file.c_str(), "r"));
    while (bio) {
        const CertificatePtr certificate(PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr));
        std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
        unsigned size = 0;
        if (!certificate
            || X509_pubkey_digest(certificate.get(), EVP_sha256(), digest.data(), &size) != 1) {
            break;
        }
        std::string text;
        for (unsigned i = 0; i < size; ++i) {
            constexpr std::string_view digits = "0123456789abcdef";
            text += digits[digest[i] >> 4U];
            text += digits[digest[i] & 0xFU];
        }
        out.push_back(std::move(text));
    }
    ERR_clear_error();
    return out;
}

/// Verifies our own certificate as the other side would, to report problems early. Returns the
/// earliest expiry time in its chain.
Result<std::int64_t> verifyOwn(SSL_CTX* context, X509* certificate, const std::string& file)
{
    STACK_OF(X509)* intermediates = nullptr;
    SSL_CTX_get0_chain_certs(context, &intermediates);
    const std::unique_ptr<X509_STORE_CTX, Deleter<X509_STORE_CTX_free>> check(X509_STORE_CTX_new());
    if (!check
        || X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context), certificate,
                               intermediates)
            != 1) {
        return inFile("cannot check the certificate: " + lastError(), file);
    }
    if (X509_verify_cert(check.get()) != 1) {
        const auto code = X509_STORE_CTX_get_error(check.get());
        ERR_clear_error();
        return inFile(
            std::string("the certificate is not valid: ") + X509_verify_cert_error_string(code)
                + (code == X509_V_ERR_CERT_HAS_EXPIRED ? "; 'lightcone-cli certify' renews it"
                                                       : ""),
            file);
    }
    auto expires = std::numeric_limits<std::int64_t>::max();
    const auto* chain = X509_STORE_CTX_get0_chain(check.get());
    for (int i = 0; i < sk_X509_num(chain); ++i) {
        std::tm end{};
        if (ASN1_TIME_to_tm(X509_get0_notAfter(sk_X509_value(chain, i)), &end) == 1) {
            expires = std::min<std::int64_t>(expires, ::timegm(&end));
        }
    }
    return expires;
}

std::string whyNotVerified(long code)
{
    switch (code) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
        return "its certificate has expired";
    case X509_V_ERR_CERT_NOT_YET_VALID:
        return "its certificate is not valid yet";
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
        return "its certificate was not issued by this cluster's authority";
    default:
        return std::string("its certificate is not valid: ") + X509_verify_cert_error_string(code);
    }
}

/// Returns an explanation for the TLS errors and alerts (RFC 8446, section 6.2) that common
/// mistakes cause.
std::string whyByReason(int reason)
{
    switch (reason) {
    case SSL_R_WRONG_VERSION_NUMBER:
    case SSL_R_HTTP_REQUEST:
    case SSL_R_HTTPS_PROXY_REQUEST:
    case SSL_R_PACKET_LENGTH_TOO_LONG:
    case SSL_R_RECORD_TOO_SMALL:
    case SSL_R_BAD_RECORD_TYPE:
        return "it speaks plain text, and TLS was expected";
    case SSL_R_UNSUPPORTED_PROTOCOL:
    case SSL_R_TLSV1_ALERT_PROTOCOL_VERSION:
        return "one side does not support TLS 1.3";
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
        return "it sent no certificate";
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
        return "the other side requires a certificate";
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
        return "the other side rejects our certificate: its cluster's authority did not issue it";
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
        return "the other side rejects our certificate: it has expired";
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_SSLV3_ALERT_UNSUPPORTED_CERTIFICATE:
    case SSL_R_TLSV1_ALERT_ACCESS_DENIED:
        return "the other side rejects our certificate";
    default:
        return {};
    }
}

} // namespace

Result<TlsPtr> openTls(const TlsFiles& files)
{
    for (const auto& [file, what] :
         {std::pair(&files.authority, "a CA certificate"),
          std::pair(&files.certificate, "a certificate"), std::pair(&files.key, "a key")}) {
        if (auto there = readable(*file, what); !there) {
            return there.error();
        }
    }
    auto tls =
        std::make_shared<TlsContext>(TlsContext{ssl::context(ssl::context::tls), {}, {}, {}});
    auto* context = tls->context.native_handle();
    if (SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) != 1) {
        return fail("this OpenSSL version does not support TLS 1.3: " + lastError());
    }
    if (auto loaded = load(*tls, files); !loaded) {
        return loaded.error();
    }
    auto* certificate = SSL_CTX_get0_certificate(context);
    // The cluster's CA may be an intermediate CA, so accept a chain that ends there.
    X509_STORE_set_flags(SSL_CTX_get_cert_store(context), X509_V_FLAG_PARTIAL_CHAIN);
    const auto expires = verifyOwn(context, certificate, files.certificate);
    if (!expires) {
        return expires.error();
    }
    tls->expires = *expires;
    auto own = certified(certificate);
    if (!own) {
        return inFile(own.error().message, files.certificate);
    }
    tls->role = own->role;
    tls->name = own->name;
    tls->cluster = own->cluster;
    tls->clusterId = own->clusterId;
    tls->authorities = authoritiesIn(files.authority);
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    // Disable session resumption, which would accept a connection without checking its certificate
    // again.
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context, 0);
    return tls;
}

bool isKeyLocked(const std::string& keyFile, const std::string& passphrase)
{
    struct PassphrasePrompt
    {
        const std::string* answer;
        bool asked;
    } question{&passphrase, false};
    const auto answer = [](char* into, int size, int, void* data) {
        auto& open = *static_cast<PassphrasePrompt*>(data);
        open.asked = true;
        return static_cast<int>(open.answer->copy(into, static_cast<std::size_t>(size)));
    };
    const BioPtr bio(BIO_new_file(keyFile.c_str(), "r"));
    const KeyPtr key(bio ? PEM_read_bio_PrivateKey(bio.get(), nullptr, answer, &question)
                         : nullptr);
    ERR_clear_error();
    return question.asked && !key;
}

std::string expiryWarning(const TlsContext& tls)
{
    using namespace std::chrono;
    const auto left =
        ceil<days>(seconds(tls.expires) - floor<seconds>(Duration(wallNow()))).count();
    if (left > 30) {
        return {};
    }
    const auto when = left > 1 ? fmt::format("expires in {} days", left)
        : left == 1            ? "expires within a day"
                               : "has expired";
    return fmt::format("the certificate of {} {}; 'lightcone-cli certify' renews it", tls.name,
                       when);
}

Result<CertifiedIdentity> peerIdentityOf(SSL* ssl)
{
    const CertificatePtr certificate(SSL_get1_peer_certificate(ssl));
    if (!certificate) {
        return fail("it sent no certificate");
    }
    return certified(certificate.get());
}

bool isFromOtherCluster(const CertifiedIdentity& other, const TlsContext& own)
{
    return !other.clusterId.empty() && !own.clusterId.empty() && other.clusterId != own.clusterId;
}

std::string whyRefusedByTls(const boost::system::error_code& error)
{
    if (error.category() != boost::asio::error::get_ssl_category()) {
        return {};
    }
    return whyByReason(ERR_GET_REASON(static_cast<unsigned long>(error.value())));
}

std::string whyHandshakeFailed(const boost::system::error_code& error, SSL* ssl)
{
    const auto verified = SSL_get_verify_result(ssl);
    if (verified != X509_V_OK) {
        return whyNotVerified(verified);
    }
    auto why = whyRefusedByTls(error);
    if (!why.empty()) {
        return why;
    }
    if (error == boost::asio::error::eof || error == ssl::error::stream_truncated
        || error == boost::asio::error::connection_reset) {
        return "it closed the connection during the TLS handshake";
    }
    return "the TLS handshake failed: " + error.message();
}

} // namespace lightcone::real::cluster

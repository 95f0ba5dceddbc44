#include "engine/real/cluster/transport/certificates.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/transport/openssl.h"

#include <algorithm>
#include <array>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <utility>

namespace lightcone::real::cluster {

namespace {

using namespace openssl;

Error failure(const std::string& what)
{
    return fail("cannot create " + what + ": " + lastError());
}

using DistinguishedNamePtr = std::unique_ptr<X509_NAME, Deleter<X509_NAME_free>>;

bool add(const DistinguishedNamePtr& name, const char* field, const std::string& value)
{
    return X509_NAME_add_entry_by_txt(name.get(), field, MBSTRING_UTF8,
                                      reinterpret_cast<const unsigned char*>(value.data()),
                                      static_cast<int>(value.size()), -1, 0)
        == 1;
}

bool extend(X509* certificate, X509* issuer, int nid, const std::string& value)
{
    X509V3_CTX context;
    X509V3_set_ctx_nodb(&context);
    X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
    const ExtensionPtr extension(X509V3_EXT_conf_nid(nullptr, &context, nid, value.c_str()));
    return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
}

/// Gives the certificate a random 128-bit serial number, so that serial numbers never collide.
bool number(X509* certificate)
{
    std::array<unsigned char, 16> bytes{};
    if (RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) != 1) {
        return false;
    }
    bytes[0] &= 0x7F;
    const std::unique_ptr<BIGNUM, Deleter<BN_free>> big(
        BN_bin2bn(bytes.data(), static_cast<int>(bytes.size()), nullptr));
    return big && BN_to_ASN1_INTEGER(big.get(), X509_get_serialNumber(certificate)) != nullptr;
}

CertificatePtr begin(const Validity& validity, EVP_PKEY* key)
{
    CertificatePtr certificate(X509_new());
    if (!certificate || X509_set_version(certificate.get(), X509_VERSION_3) != 1
        || !number(certificate.get())
        || X509_gmtime_adj(X509_getm_notBefore(certificate.get()), validity.from.count()) == nullptr
        || X509_gmtime_adj(X509_getm_notAfter(certificate.get()), validity.until.count()) == nullptr
        || X509_set_pubkey(certificate.get(), key) != 1) {
        return nullptr;
    }
    return certificate;
}

std::string contents(BIO* bio)
{
    char* data = nullptr;
    const auto size = BIO_get_mem_data(bio, &data);
    return {data, static_cast<std::size_t>(size)};
}

Result<Credentials> toPem(X509* certificate, EVP_PKEY* key)
{
    const BioPtr first(BIO_new(BIO_s_mem()));
    const BioPtr second(BIO_new(BIO_s_mem()));
    if (!first || !second || PEM_write_bio_X509(first.get(), certificate) != 1
        || PEM_write_bio_PKCS8PrivateKey(second.get(), key, nullptr, nullptr, 0, nullptr, nullptr)
            != 1) {
        return failure("PEM");
    }
    return Credentials{contents(first.get()), contents(second.get())};
}

BioPtr readerOf(const std::string& text)
{
    return BioPtr(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
}

CertificatePtr certificateOf(const Credentials& credentials)
{
    return CertificatePtr(
        PEM_read_bio_X509(readerOf(credentials.certificate).get(), nullptr, nullptr, nullptr));
}

KeyPtr privateKeyOf(const Credentials& credentials)
{
    return KeyPtr(
        PEM_read_bio_PrivateKey(readerOf(credentials.key).get(), nullptr, nullptr, nullptr));
}

/// Returns the hosts as subject alternative names, such as "DNS:localhost,IP:127.0.0.1".
std::string alternativeNames(const std::vector<std::string>& hosts)
{
    std::string names;
    for (const auto& host : hosts) {
        const bool address = host.contains(':')
            || std::all_of(host.begin(), host.end(),
                           [](char c) { return c == '.' || (c >= '0' && c <= '9'); });
        names += (names.empty() ? "" : ",") + std::string(address ? "IP:" : "DNS:") + host;
    }
    return names;
}

} // namespace

Result<Credentials> makeAuthority(const std::string& cluster, const Validity& validity)
{
    const KeyPtr key(EVP_EC_gen("P-256"));
    const auto certificate = key ? begin(validity, key.get()) : nullptr;
    if (!certificate) {
        return failure("the CA key");
    }
    const DistinguishedNamePtr name(X509_NAME_new());
    if (!name || !add(name, "O", cluster) || !add(name, "CN", cluster + " authority")
        || X509_set_subject_name(certificate.get(), name.get()) != 1
        || X509_set_issuer_name(certificate.get(), name.get()) != 1
        || !extend(certificate.get(), certificate.get(), NID_basic_constraints,
                   "critical,CA:TRUE,pathlen:0")
        || !extend(certificate.get(), certificate.get(), NID_key_usage,
                   "critical,keyCertSign,cRLSign")
        || !extend(certificate.get(), certificate.get(), NID_subject_key_identifier, "hash")
        || X509_sign(certificate.get(), key.get(), EVP_sha256()) == 0) {
        return failure("the CA certificate");
    }
    return toPem(certificate.get(), key.get());
}

Result<Credentials> issueCertificate(const Credentials& authority,
                                     const CertificateSubject& certificateSubject,
                                     const Validity& validity)
{
    const auto issuer = certificateOf(authority);
    const auto issuerKey = privateKeyOf(authority);
    const KeyPtr key(EVP_EC_gen("P-256"));
    if (!issuer || !issuerKey || !key) {
        return failure("a certificate for " + certificateSubject.name);
    }
    const auto certificate = begin(validity, key.get());
    const DistinguishedNamePtr name(X509_NAME_new());
    if (!certificate || !name || !add(name, "O", certificateSubject.cluster)
        || !add(name, "OU", describe::nameOf(certificateSubject.role))
        || (!certificateSubject.clusterId.empty()
            && !add(name, "serialNumber", certificateSubject.clusterId))
        || !add(name, "CN", certificateSubject.name)
        || X509_set_subject_name(certificate.get(), name.get()) != 1
        || X509_set_issuer_name(certificate.get(), X509_get_subject_name(issuer.get())) != 1
        || !extend(certificate.get(), issuer.get(), NID_basic_constraints, "critical,CA:FALSE")
        || !extend(certificate.get(), issuer.get(), NID_key_usage, "critical,digitalSignature")
        || !extend(certificate.get(), issuer.get(), NID_ext_key_usage, "serverAuth,clientAuth")
        || !extend(certificate.get(), issuer.get(), NID_authority_key_identifier, "keyid")
        || (!certificateSubject.hosts.empty()
            && !extend(certificate.get(), issuer.get(), NID_subject_alt_name,
                       alternativeNames(certificateSubject.hosts)))
        || X509_sign(certificate.get(), issuerKey.get(), EVP_sha256()) == 0) {
        return failure("a certificate for " + certificateSubject.name);
    }
    return toPem(certificate.get(), key.get());
}

Result<Credentials> renewCertificate(const Credentials& authority, const Credentials& old,
                                     const Validity& validity)
{
    const auto issuerKey = privateKeyOf(authority);
    const auto certificate = certificateOf(old);
    if (!issuerKey || !certificate) {
        return fail((issuerKey ? "expected a certificate in PEM: " : "cannot read the CA key: ")
                    + lastError());
    }
    if (X509_verify(certificate.get(), issuerKey.get()) != 1) {
        ERR_clear_error();
        return fail("this certificate was issued by a different CA");
    }
    const BioPtr text(BIO_new(BIO_s_mem()));
    // A CA certificate keeps its serial number, because the certificates that it has issued may
    // refer to that number.
    if (!text || (X509_check_ca(certificate.get()) == 0 && !number(certificate.get()))
        || X509_gmtime_adj(X509_getm_notAfter(certificate.get()), validity.until.count()) == nullptr
        || X509_sign(certificate.get(), issuerKey.get(), EVP_sha256()) == 0
        || PEM_write_bio_X509(text.get(), certificate.get()) != 1) {
        return failure("the new certificate");
    }
    return Credentials{contents(text.get()), old.key};
}

} // namespace lightcone::real::cluster

#pragma once

#include <memory>
#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <string>

/// Owning pointers for OpenSSL's objects.
namespace lightcone::real::cluster::openssl {

template <auto Free>
struct Deleter
{
    template <class T>
    void operator()(T* object) const
    {
        Free(object);
    }
};

using KeyPtr = std::unique_ptr<EVP_PKEY, Deleter<EVP_PKEY_free>>;
using CertificatePtr = std::unique_ptr<X509, Deleter<X509_free>>;
using BioPtr = std::unique_ptr<BIO, Deleter<BIO_free_all>>;
using ExtensionPtr = std::unique_ptr<X509_EXTENSION, Deleter<X509_EXTENSION_free>>;

/// Returns this thread's newest OpenSSL error, and clears the error queue.
std::string lastError();

/// Returns one field of a certificate's subject in UTF-8, or an empty string if the field is
/// missing.
std::string subjectField(const X509*, int nid);

} // namespace lightcone::real::cluster::openssl

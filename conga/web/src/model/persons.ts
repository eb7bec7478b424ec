// The person behind an account.

/** The nodes record the account and the login behind it, such as "root (ann)". */
export const personOf = (by: string) => by.replace(/^root \((.+)\)$/, '$1');
